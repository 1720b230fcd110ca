# The main() of the unit tests, and C++ tests that span directories. pytest finds the Python tests by itself.

# The only source that contains the path of the checkout. All others are the same for ccache in every clone.
source_root = configure_file(input: 'source_root.cpp.in', output: 'source_root.cpp',
  configuration: {'path': meson.project_source_root()})
test_main_lib = static_library('test_main', 'test_main.cpp', source_root, override_options: ['unity=off'])
test_main_dep = declare_dependency(link_whole: test_main_lib, include_directories: root_inc)

subdir('bench')
subdir('fuzz')

unit_tests += [['integration',
  files(
    'simulated/address_leases.test.cpp',
    'simulated/as_written_absence.test.cpp',
    'simulated/lost_starts.test.cpp',
    'simulated/as_written_nodes.test.cpp',
    'simulated/as_written_restricted.test.cpp',
    'simulated/as_written_orders.test.cpp',
    'simulated/as_written_places.test.cpp',
    'simulated/executor/executor.test.cpp',
    'simulated/executor/stage.cpp',
    'simulated/fencing.test.cpp',
    'simulated/site_losses.test.cpp',
    'simulated/site_rules.test.cpp',
    'simulated/restricted_witness.test.cpp',
    'simulated/late_orders.test.cpp'),
  [sim_dep, supervisor_core_dep, conf_dep]]]
