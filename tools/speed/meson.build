time_plugin = executable('time_plugin', 'time_plugin.c', implicit_include_directories: false,
  include_directories: [inc_sim, inc_workloads, inc_scenarios],
  link_with: [libscenarios, libattacks, libworkloads, libprotocols, libsim],
  dependencies: [all_plugins, gsl, threads, xxhash, sleef, yaml, libm])
