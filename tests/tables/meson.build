foreach name : ['columns', 'commands', 'csv', 'generated']
  exe = executable('test_tables_' + name, 'test_' + name + '.c',
    include_directories: [inc_base, inc_tables],
    link_with: libuser_tables,
    dependencies: [testing, libm])
  test('tables/' + name, exe, suite: 'tables')
endforeach
