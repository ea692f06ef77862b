foreach name : [
  'answers',
  'assumptions',
  'awkward_names',
  'bits',
  'calibrate',
  'cite',
  'commands',
  'effect',
  'eval',
  'explore',
  'external',
  'external_rules',
  'program_lines',
  'facts',
  'fit',
  'flaws',
  'simple_lies',
  'trace_graph',
  'growth',
  'hints',
  'idle',
  'large_loads',
  'lua',
  'lua_fragments',
  'lua_graph',
  'lua_limits',
  'lua_papers',
  'lua_proposals',
  'lua_theory',
  'lua_votes',
  'new_data',
  'notes',
  'oracle_rules',
  'outputs',
  'pack',
  'predictors',
  'questions',
  'readings',
  'repeat',
  'report',
  'stakes',
  'guarantees',
  'sources',
  'studies',
  'panels',
  'summary',
  'terminal',
  'totality',
  'trace',
  'trace_page',
  'training_rules',
  'truth_files', 'typed_tables',
  'versions',
  'votes',
  'worst',
]
  test('cli/' + name,
    executable('test_cli_' + name, 'test_' + name + '.c', dependencies: [testing, libm]),
    suite: name == 'bits' ? ['cli', 'bits'] : 'cli', timeout: 600, priority: name == 'bits' ? 25 : 0,
    depends: synod,
    env: {'SYNOD': synod.full_path(), 'SOURCE': meson.project_source_root(),
      'SHIPPED': meson.project_build_root() / 'shipped'})
endforeach
module_includes = [inc_sim, inc_protocols, inc_workloads, inc_attacks, include_directories('../../cli', '../../protocols')]
glued = shared_module('glued', 'glued.c', name_prefix: '', name_suffix: 'so', include_directories: module_includes)
# Only `./dev libraries` builds this module. The linter takes its flags from here.
shared_module('libraft', '../../examples/libraft/glue.c', name_prefix: '', name_suffix: 'so', include_directories: module_includes,
  link_args: '-lraft', build_by_default: false)
test('cli/glue',
  executable('test_cli_glue', 'test_glue.c', include_directories: inc_sim, dependencies: [testing, libm]),
  suite: 'cli', timeout: 120,
  depends: [synod, glued],
  env: {'SYNOD': synod.full_path(), 'GLUED': glued.full_path()})
test('cli/columns', find_program('columns.py'), args: [synod, files('earlier/columns')], suite: 'cli',
  timeout: 120)

# The program itself, with runs that die where the test says so.
planted = executable('synod_planted', 'planted.c', objects: synod.extract_all_objects(recursive: false),
  include_directories: [inc_sim, inc_engine, inc_protocols, inc_workloads, inc_attacks, inc_scenarios, inc_lab, inc_studies, inc_results],
  implicit_include_directories: false,
  link_args: '-Wl,--wrap=run_one',
  link_with: [libbuiltin, libarchives, libsummary, libexperiments, libstudies, liblab, libscenarios, libattacks, libworkloads, libprotocols, libsim, libanalysis,
    libresults],
  dependencies: [gsl, threads, hdf5, xxhash, sleef, yaml, libm])
test('cli/crash',
  executable('test_cli_crash', 'test_crash.c', include_directories: inc_sim, dependencies: [testing, libm]),
  suite: 'cli', timeout: 120,
  depends: [synod, planted],
  env: {'SYNOD': synod.full_path(), 'PLANTED': planted.full_path()})
foreach name : ['shards', 'shared_search']
  test('cli/' + name,
    executable('test_cli_' + name, 'test_' + name + '.c', include_directories: inc_base, link_with: libbase,
      dependencies: [testing, libm]),
    suite: 'cli', timeout: 120,
    depends: [synod, planted] + mpi_module,
    env: {'SYNOD': synod.full_path(), 'PLANTED': planted.full_path(), 'SOURCE': meson.project_source_root()} + (
      mpi.found() ? {'MODULE': mpi_module[0].full_path()} : {}))
endforeach
test('cli/modules',
  executable('test_cli_modules', 'test_modules.c', include_directories: inc_sim, dependencies: [testing, libm]),
  suite: 'cli', timeout: 120,
  depends: [synod] + mpi_module,
  env: {'BUILD': meson.project_build_root(), 'SOURCE': meson.project_source_root()} + (
    mpi.found() ? {'MODULE': mpi_module[0].full_path()} : {}))
test('cli/stored',
  executable('test_cli_stored', 'test_stored.c', include_directories: inc_results, link_with: libresults,
    dependencies: [testing, libm]),
  suite: 'cli', depends: synod, env: {'SYNOD': synod.full_path(), 'SOURCE': meson.project_source_root()})
