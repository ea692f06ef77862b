names = [
  'fit_predictions',
  'learning',
  'plans',
  'replay',
  'run_all',
  'shrink',
  'stopping_rule',
  'time_left',
  'worst_case',
]
sources = []
foreach name : names
  sources += 'test_' + name + '.c'
endforeach
program = executable('test_studies', sources, implicit_include_directories: false, dependencies: whole_runs)
foreach name : names
  test('studies/' + name, program, args: name, suite: 'studies', timeout: 300, env: {'SOURCE': meson.project_source_root()})
endforeach
