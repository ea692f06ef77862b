names = [
  'accuracy',
  'attackers',
  'backlog',
  'bottleneck',
  'client_promises',
  'closed_forms',
  'critical_path',
  'endorsers',
  'faults',
  'invariants',
  'kpis',
  'members',
  'memory_use',
  'mempool',
  'outages',
  'packed',
  'profit',
  'rare_events',
  'retention',
  'samples',
  'tables',
  'terms',
  'timers',
  'trace',
  'trace_chrome',
  'twins',
  'verdict',
  'viewpoints',
  'warmup',
]
sources = []
foreach name : names
  sources += 'test_' + name + '.c'
endforeach
program = executable('test_lab', sources, implicit_include_directories: false, dependencies: whole_runs)
foreach name : names
  test('lab/' + name, program, args: name, suite: 'lab', timeout: 300, env: {'SOURCE': meson.project_source_root()})
endforeach
