# With plugins of their own in the registries: a real one's table may change without touching these tests.
inc_tests_scenarios = include_directories('.', '../../scenarios/reader')
scenarios_fakes = static_library('scenarios_fakes', 'fakes.c', 'fake_registries.c',
  include_directories: [inc_sim, inc_engine, inc_protocols, inc_workloads, inc_attacks, inc_scenarios,
    inc_tests_scenarios],
  implicit_include_directories: false,
  dependencies: [testing])
paths = [
  'fuzz',
  'points',
  'print',
  'defaults/defaults',
  'files/table_files',
  'sweep/sweep',
  'values/by_validator',
  'values/errors',
  'values/nearest',
  'values/spelling',
  'yaml/refused',
]
sources = []
foreach path : paths
  sources += (path.contains('/') ? path.replace('/', '/test_') : 'test_' + path) + '.c'
endforeach
program = executable('test_scenarios', sources,
  include_directories: [inc_sim, inc_engine, inc_protocols, inc_workloads, inc_attacks, inc_scenarios, inc_tests_scenarios],
  implicit_include_directories: false,
  link_with: [libscenarios, libattacks, libworkloads, libprotocols, libsim],
  link_whole: scenarios_fakes,
  dependencies: [testing, libm])
foreach path : paths
  name = fs.name(path)
  test('scenarios/' + name, program, args: name, suite: 'scenarios')
endforeach
# With the real plugins.
program = executable('test_scenarios_real', 'defaults/test_default_values.c', 'values/test_own_keys.c',
  include_directories: [inc_sim, inc_engine, inc_protocols, inc_workloads, inc_attacks, inc_scenarios, inc_tests_scenarios],
  implicit_include_directories: false,
  link_with: [libscenarios, libattacks, libworkloads, libprotocols, libsim],
  dependencies: [testing, all_plugins, gsl, threads, sleef, yaml, libm])
foreach name : ['default_values', 'own_keys']
  test('scenarios/' + name, program, args: name, suite: 'scenarios', env: {'SOURCE': meson.project_source_root()})
endforeach
