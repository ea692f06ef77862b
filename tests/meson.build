# Tests mirror the sources: tests/lab/attackers/test_twins.c for lab/attackers/twins.c. runs/ has the tests of whole runs.
# Each folder is a suite, whose files share one program (testing/test.h).
subdir('testing')
if not has_scripts
  add_test_setup('without_lua', exe_wrapper: find_program('without_lua.py'), is_default: true)
endif
# Tests that need Python's packages take Debian's Python, for which `./dev test` installs them, unless the first Python of
# the PATH has them all.
debian_python = meson.current_source_dir() / 'debian'
has_packages = run_command('python3', '-c', 'import importlib.util, sys; sys.exit(None in map(importlib.util.find_spec, sys.argv[1:]))',
  'pandas', 'cloudpickle', 'sklearn', 'matplotlib', 'jsonschema', 'yaml', check: false).returncode() == 0
foreach folder : ['base', 'sim', 'protocols', 'workloads', 'attacks', 'scenarios', 'results', 'runs', 'lab', 'studies', 'analysis', 'cli', 'soak', 'pairs', 'laws', 'tables', 'kept', 'fuzz', 'guides', 'python', 'tree']
  if fs.exists(folder / 'meson.build')
    subdir(folder)
  endif
endforeach
