# The guides' worked examples are built and run, as guide.py says; Python is there where Meson is.
where = [meson.project_source_root(), meson.project_build_root()]
debian_first = environment()
if not has_packages
  debian_first.prepend('PATH', debian_python)
endif
test('guides/examples', find_program('guide.py'), args: where, suite: 'guides', timeout: 600, env: debian_first,
  depends: [synod] + mpi_module)
test('guides/frame', find_program('test_frame.sh'), args: where, suite: 'guides', timeout: 300, depends: synod)
test('guides/auction', find_program('guide.py'), args: where + files('auction.md'), suite: 'guides', timeout: 300,
  depends: synod)
test('guides/gossip', find_program('guide.py'), args: where + files('gossip.md'), suite: 'guides', timeout: 300,
  depends: synod)
test('guides/longer_examples', find_program('guide.py'), suite: 'guides', timeout: 300, depends: synod,
  args: where + files('../../examples/new-message.md', '../../examples/new-table.md'))
test('guides/benchmarks', find_program('test_benchmarks.py'), args: [meson.project_source_root(), synod], suite: 'guides',
  timeout: 120)
test('guides/real_systems', find_program('test_real_systems.py'), args: [meson.project_source_root(), synod],
  suite: 'guides', timeout: 120)
test('guides/demo', find_program('test_demo.py'), args: [meson.project_source_root(), synod], suite: 'guides',
  timeout: 600)
# The manual as a whole: links, figures, and the pages that are generated.
test('guides/pages', find_program('test_pages.py'), args: meson.project_source_root(), suite: 'guides')
test('guides/schema', find_program('test_schema.py'), args: [meson.project_source_root(), synod], suite: 'guides',
  env: debian_first, depends: synod)
test('guides/interface', find_program('test_interface.py'), args: meson.project_source_root(), suite: 'guides')
test('guides/reference', find_program('sh'), args: [files('../../tools/reference.sh'), synod, '--check'], suite: 'guides',
  depends: synod)
# The guides compile these modules themselves. The linter takes their flags from here.
example_includes = [module_includes, include_directories('../../workloads', '../../workloads/items', '../../workloads/apps/common')]
foreach name : ['counter', 'majority', 'thermometers']
  shared_module(name, '../../examples' / name / name + '.c', include_directories: example_includes, build_by_default: false)
endforeach
