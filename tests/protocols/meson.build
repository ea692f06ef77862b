# The harness, and one executable a file of tests.
libcluster = static_library('cluster', 'cluster.c', 'cluster_reports.c', 'cluster_story.c',
  include_directories: [inc_sim, inc_engine, inc_protocols],
  implicit_include_directories: false,
  link_with: [libprotocols, libsim],
  dependencies: [testing, plugins_of_tests])
foreach name : ['pbft_checkpoint', 'pbft_liars', 'pbft_normal', 'pbft_random', 'pbft_view_change', 'pbft_new_view', 'pbft_state', 'pbft_tentative',
  'pbft_fast', 'pbft_costs', 'pbft_options', 'pbft_random_liars']
  exe = executable('test_protocols_' + name, 'test_' + name + '.c',
    include_directories: [inc_sim, inc_engine, inc_protocols, include_directories('../../protocols')],
    link_with: [libcluster, libprotocols, libsim],
    dependencies: [testing])
  test('protocols/' + name, exe, suite: 'protocols')
endforeach

# Raft, none, and what protocols share.
foreach name : ['raft_election', 'raft_liars', 'raft_log', 'raft_order', 'raft_membership', 'raft_quorum', 'raft_random', 'raft_reads',
  'raft_snapshot', 'raft_storage', 'none', 'backoff', 'bits', 'bullshark', 'chained', 'gasper', 'messages', 'mysticeti', 'qbft', 'signatures', 'tendermint', 'tusk']
  exe = executable('test_protocols_' + name, 'test_' + name + '.c',
    include_directories: [inc_sim, inc_engine, inc_protocols, include_directories('../../protocols')],
    link_with: [libcluster, libprotocols, libsim],
    dependencies: [testing])
  test('protocols/' + name, exe, suite: 'protocols', timeout: name == 'raft_random' ? 120 : 30)
endforeach

# The same with planted bugs (protocols/planted.h): the protocols' own objects, compiled with them, come
# before those in the library that the harness is linked with.
libprotocols_planted = static_library('protocols_planted', protocols_sources,
  include_directories: [inc_sim, inc_protocols, include_directories('../../protocols')],
  implicit_include_directories: false,
  c_args: '-DSYNOD_PLANTED',
  dependencies: [jansson, lua.partial_dependency(compile_args: true, includes: true)])
exe = executable('test_protocols_pbft_planted', 'test_pbft_planted.c',
  objects: libprotocols_planted.extract_all_objects(recursive: false),
  c_args: '-DSYNOD_PLANTED',
  include_directories: [inc_sim, inc_engine, inc_protocols, include_directories('../../protocols')],
  link_with: [libcluster, libsim],
  dependencies: [testing, jansson, lua_headers])
test('protocols/pbft_planted', exe, suite: 'protocols')

test('protocols/streamlet',
  executable('test_protocols_streamlet', 'test_streamlet.c',
    include_directories: [inc_sim, inc_engine, inc_protocols],
    link_with: [libcluster, libprotocols, libsim],
    dependencies: [testing]),
  suite: 'protocols')

test('protocols/central',
  executable('test_protocols_central', 'test_central.c',
    include_directories: [inc_sim, inc_engine, inc_protocols],
    link_with: [libcluster, libprotocols, libsim],
    dependencies: [testing]),
  suite: 'protocols')
