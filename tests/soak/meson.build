# Searches (studies/explore). The gate runs soak/sample_*, and `./dev soak` runs soak/schedules-*.
soak_links = [libtest_runs, libbuiltin, libstudies, liblab, libscenarios, libattacks, libworkloads, libprotocols, libsim, libresults]
soak_dependencies = [testing, all_plugins, gsl, threads, hdf5, xxhash, sleef, yaml, libm]
soak_includes = [inc_sim, inc_protocols, inc_workloads, inc_attacks, inc_scenarios, inc_results, inc_lab, inc_studies, include_directories('../runs')]
program = executable('test_soak', 'test_found.c', 'test_soak.c', 'payments.c',
  include_directories: soak_includes, implicit_include_directories: true,
  link_with: soak_links, dependencies: soak_dependencies)
test('soak/found', program, args: 'found', suite: 'soak', timeout: 600)
# The longest of all tests begin first, each with half of the protocols.
foreach part : ['0', '1']
  test('soak/schedules-' + part, program, args: ['soak', part, '2'],
    suite: 'soak', timeout: 600, priority: 30)
endforeach
foreach name : ['schedules', 'others']
  test('soak/sample_' + name, program, args: ['soak', name], suite: 'soak', timeout: 600, priority: 30)
endforeach

# The same with planted bugs (protocols/planted.h): the protocols' own objects, compiled with them, come
# before those in the library.
libsim_planted = static_library('sim_planted', '../../sim/network/gossip.c',
  include_directories: [inc_sim, inc_engine, inc_sim_private],
  implicit_include_directories: false,
  c_args: '-DSYNOD_PLANTED')
test('soak/planted',
  executable('test_planted', 'test_planted.c', 'test_planted_chained.c', 'test_planted_chains.c', 'test_planted_graph.c',
    'test_planted_pbft.c', 'test_planted_raft.c', 'test_planted_rounds.c',
    include_directories: soak_includes, implicit_include_directories: true,
    link_with: [libtest_runs, libbuiltin, libstudies, liblab, libscenarios, libattacks, libworkloads, libprotocols_planted,
      libsim_planted, libsim, libresults],
    dependencies: soak_dependencies),
  suite: 'soak', timeout: 600, priority: 20)
# The program with planted bugs: `synod_planted explore SCENARIO --set protocol.planted=quorum-one-less`.
executable('synod_planted', objects: synod.extract_all_objects(recursive: false),
  link_with: [libprotocols_planted, libsim_planted, libbuiltin, libarchives, libadvice, libsummary, libexperiments, libstudies, liblab, libscenarios, libattacks, libworkloads, libsim,
    libanalysis, libresults],
  dependencies: [gsl, threads, hdf5, xxhash, sleef, yaml, jansson, lua, libm], export_dynamic: true, build_by_default: false)
# `./dev measure planted variants` searches these changes.
test('soak/variants', find_program('unsafe.py'), args: '--check', suite: 'soak', timeout: 120,
  env: {'SYNOD': synod.full_path()}, depends: synod)
