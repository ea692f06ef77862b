# Links a test with the main() that runs it (test.h). Optimising a test's own code would take longer than it saves.
testing = declare_dependency(
  link_with: static_library('testing', 'test.c', 'main.c', dependencies: cmocka),
  include_directories: include_directories('.'),
  compile_args: ['-O0', '-U_FORTIFY_SOURCE'],
  dependencies: cmocka)
# Plugins with settings, for tests without scenarios (plugins.h).
plugins_of_tests = declare_dependency(
  link_with: static_library('plugins_of_tests', 'plugins.c',
    include_directories: [inc_sim, inc_scenarios],
    implicit_include_directories: false,
    link_with: [libscenarios, libworkloads, libattacks, libprotocols, libsim],
    dependencies: testing),
  dependencies: [yaml, libm])
# Adds all built-in plugins before main() begins. Tests that need only some of them have ADD_PLUGINS (add_plugins.h).
all_plugins = declare_dependency(
  link_whole: static_library('all_plugins', 'all_plugins.c', include_directories: include_directories('../../cli')),
  link_with: libbuiltin)
