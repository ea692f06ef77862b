paths = [
  'faults',
  'memory_use',
  'rare_events',
  'tables',
  'timers',
  'attackers/attackers',
  'attackers/twins',
  'measure/accuracy',
  'measure/backlog',
  'measure/bottleneck',
  'measure/kpis',
  'measure/outages',
  'measure/packed',
  'measure/profit',
  'measure/samples',
  'measure/warmup',
  'mempool/mempool',
  'replicas/endorsers',
  'replicas/retention',
  'replicas/viewpoints',
  'theory/closed_forms',
  'trace/critical_path',
  'trace/trace',
  'trace/trace_chrome',
  'watch/client_promises',
  'watch/invariants',
  'watch/members',
  'watch/terms',
  'watch/verdict',
]
sources = []
foreach path : paths
  sources += (path.contains('/') ? path.replace('/', '/test_') : 'test_' + path) + '.c'
endforeach
program = executable('test_lab', sources, implicit_include_directories: false, dependencies: whole_runs)
foreach path : paths
  name = fs.name(path)
  test('lab/' + name, program, args: name, suite: 'lab', timeout: 300, env: {'SOURCE': meson.project_source_root()})
endforeach
