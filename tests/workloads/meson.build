inc_tests_workloads = include_directories('.', '../../workloads', '../../workloads/aggregators', '../../workloads/apps/common') # settings.h, and the parcels' header
names = [
  'aggregators',
  'aggregators_bits',
  'aggregators_chosen',
  'aggregators_long',
  'aggregators_proved',
  'anomalies',
  'application',
  'arrivals',
  'dimweight',
  'fits',
  'fltrain',
  'jobs',
  'kv',
  'ledger',
  'linearizable',
  'monitors',
  'predict',
  'predictors',
  'requests',
  'rewards',
  'scorers',
  'training_rows',
  'treasury',
  'undo',
  'xgboost_ubjson',
]
sources = []
foreach name : names
  sources += 'test_' + name + '.c'
endforeach
program = executable('test_workloads', sources,
  include_directories: [inc_sim, inc_workloads, inc_tests_workloads],
  implicit_include_directories: false,
  c_args: xgboost_args,
  link_with: [libworkloads, libsim],
  dependencies: [testing, plugins_of_tests, gsl, threads, libm])
foreach name : names
  test('workloads/' + name, program, args: name, suite: 'workloads')
endforeach
