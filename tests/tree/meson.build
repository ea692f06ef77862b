# The sources themselves, held against the rules that the documents state.
test('tree/sources',
  executable('test_tree_sources', 'test_sources.c', 'sources.c', dependencies: testing),
  suite: 'tree', env: {'SOURCE': meson.project_source_root()})
test('tree/conditionals', find_program('test_conditionals.py'), args: meson.project_source_root(), suite: 'tree')
test('tree/plugin_names',
  executable('test_tree_plugin_names', 'test_plugin_names.c', 'sources.c', dependencies: testing),
  suite: 'tree', env: {'SOURCE': meson.project_source_root()})
test('tree/named_files', find_program('test_named_files.py'), args: meson.project_source_root(), suite: 'tree')
test('tree/system_calls', find_program('test_system_calls.py'), args: [meson.project_source_root(), cc.cmd_array()],
  suite: 'tree')
test('tree/release', find_program('test_release.py'), args: meson.project_source_root(), suite: 'tree')
test('tree/gate', find_program('test_gate.py'), args: meson.project_source_root(), suite: 'tree')
test('tree/without_root', find_program('test_without_root.py'), args: meson.project_source_root(), suite: 'tree')
