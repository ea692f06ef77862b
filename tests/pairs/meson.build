# Each pair of plugins and each extreme value of a key. The test tries a sample; `./dev pairs` tries all.
pairs_includes = [soak_includes, include_directories('.')]
libdrafts = static_library('drafts', 'draft.c', 'isolated.c', 'parts.c',
  include_directories: pairs_includes, c_args: '-DDATA_FOLDER="@0@/data/"'.format(meson.current_source_dir()))
pairs_links = [libdrafts, libbuiltin, liblab, libscenarios, libattacks, libworkloads, libprotocols, libsim, libresults]
test('pairs/sample',
  executable('test_pairs', 'test_pairs.c', 'extremes.c', 'frames.c',
    include_directories: pairs_includes, link_with: pairs_links, dependencies: soak_dependencies),
  suite: 'pairs', timeout: 120)
