foreach name : ['arena', 'facts', 'kernels', 'money', 'mser', 'param_kind', 'quantity', 'sort_stable', 'text', 'text_table']
  exe = executable('test_base_' + name, 'test_' + name + '.c',
    include_directories: inc_sim,
    link_with: libsim,
    dependencies: [testing, gsl])
  test('base/' + name, exe, suite: 'base')
endforeach
