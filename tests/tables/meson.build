foreach name : ['columns', 'commands', 'csv', 'generated', 'known_values']
  exe = executable('test_tables_' + name, 'test_' + name + '.c', name == 'generated' ? 'made_table.c' : [],
    include_directories: [inc_base, inc_tables, include_directories('../../tables')],
    link_with: libuser_tables,
    dependencies: [testing, libm])
  test('tables/' + name, exe, suite: 'tables')
endforeach
test('tables/ways',
  executable('test_tables_ways', 'test_ways.c', '../laws/example.c', '../laws/outcome.c',
    include_directories: [pairs_includes, include_directories('../laws')], link_with: [libstudies, pairs_links],
    dependencies: soak_dependencies),
  suite: 'tables')
test('tables/stored_readings',
  executable('test_tables_stored', 'test_stored.c', 'made_table.c', 'reading.c', 'variations.c',
    c_args: '-DSOURCE_FOLDER="@0@"'.format(meson.current_source_dir()),
    include_directories: [pairs_includes, include_directories('../../tables', '../../workloads')],
    link_with: pairs_links, dependencies: soak_dependencies),
  suite: 'tables')
