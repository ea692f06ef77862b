foreach name : ['pivot', 'stats', 'reference', 'tests', 'compare', 'labels', 'figures', 'looks', 'growth', 'hostile', 'space_time',
  'layout', 'magnitudes']
  exe = executable('test_analysis_' + name, 'test_' + name + '.c', 'sweep_file.c',
    include_directories: [inc_results, inc_analysis, include_directories('../../analysis')],
    implicit_include_directories: false,
    link_with: [libanalysis, libresults],
    dependencies: [testing, gsl, libm],
    c_args: ['-DSTYLE_FOLDER="' + meson.project_source_root() / 'analysis/figures/gnuplot' + '"'] +
      cc.get_supported_arguments('-Wno-gnu-zero-variadic-macro-arguments'))
  test('analysis/' + name, exe, suite: 'analysis')
endforeach
worked = executable('test_analysis_worked', 'test_worked.c', 'sweep_file.c',
  include_directories: [inc_results, inc_analysis, include_directories('../../analysis')],
  implicit_include_directories: false,
  link_with: [libanalysis, libresults],
  dependencies: [testing, gsl, libm],
  c_args: ['-DSTYLE_FOLDER="' + meson.project_source_root() / 'analysis/figures/gnuplot' + '"',
    '-DWORKED_FOLDER="' + meson.current_source_dir() / 'worked' + '"'] +
    cc.get_supported_arguments('-Wno-gnu-zero-variadic-macro-arguments'))
foreach name : ['statistics', 'figures']
  test('analysis/worked_' + name, worked, suite: 'analysis', env: {'WORKED': name + '.txt'})
endforeach
