# The main() of the unit tests, and C++ tests that span directories. pytest finds the Python tests by itself.

# The only source that contains the path of the checkout. All others are the same for ccache in every clone.
source_root = configure_file(input: 'source_root.cpp.in', output: 'source_root.cpp',
  configuration: {'path': meson.project_source_root()})
test_main_lib = static_library('test_main', 'test_main.cpp', source_root, override_options: ['unity=off', 'optimization=g'])

subdir('bench')
subdir('fuzz')

unit_tests += [['sim', files(
  'simulated/address_leases.test.cpp',
  'simulated/as_written_absence.test.cpp',
  'simulated/lost_starts.test.cpp',
  'simulated/as_written_nodes.test.cpp',
  'simulated/as_written_restricted.test.cpp',
  'simulated/as_written_orders.test.cpp',
  'simulated/as_written_defaults.test.cpp',
  'simulated/as_written_places.test.cpp',
  'simulated/executor/executor.test.cpp',
  'simulated/executor/stage.cpp',
  'simulated/failover_time.test.cpp',
  'simulated/fencing.test.cpp',
  'simulated/site_losses.test.cpp',
  'simulated/site_rules.test.cpp',
  'simulated/restricted_witness.test.cpp',
  'simulated/late_orders.test.cpp',
  'simulated/by_position.test.cpp',
  'simulated/level_raise.test.cpp',
)]]

unit_tests += [['requests', files(
  'simulated/requests/advice.cpp',
  'simulated/requests/answers.test.cpp',
  'simulated/requests/clusters.cpp',
  'simulated/requests/judges.cpp',
  'simulated/requests/matrix.test.cpp',
  'simulated/requests/idle_pauses.test.cpp',
  'simulated/requests/process_copy.cpp',
  'simulated/requests/requests.cpp',
  'simulated/requests/sending.cpp',
  'simulated/requests/states.cpp',
  'simulated/requests/test_cluster.cpp',
)]]

# The programs build/tests/test-NAME, and their libraries.
test_programs = {
  'actors': actor_libraries,
  'agents': core_libraries + ['loop', 'host'],
  'base': core_libraries,
  'cluster': core_libraries,
  'consensus': core_libraries,
  'console': core_libraries,
  'imports': client_libraries + import_libraries + ['command_core'],
  'requests': sim_libraries,
  'resource': core_libraries,
  'sim': sim_libraries,
  'supervisor': core_libraries,
  'tools': client_libraries + import_libraries + ['command_core', 'agent_command', 'server', 'postgresql_core'],
  'transport': ['types', 'transport', 'loop'],
}
# The libraries under test are those that are shipped. The tests are built for short compile times: -Og, no try block per
# check (an exception ends its test case), and line numbers only in a sanitized build.
with_lines = get_option('b_sanitize') != 'none'
foreach name, needed : test_programs
  sources = []
  foreach entry : unit_tests
    assert(entry[0] in test_programs, 'tests/meson.build has no test program ' + entry[0])
    sources += entry[0] == name ? entry[1] : []
  endforeach
  linked = []
  headers = [schema_dep]
  foreach library, dep : library_deps
    linked += library in needed ? [dep] : []
    headers += library in needed ? libraries[library].get(1, []) : []
  endforeach
  cases = static_library('test_' + name, sources, dependencies: headers, include_directories: root_inc,
    cpp_args: ['-DDOCTEST_CONFIG_SUPER_FAST_ASSERTS'] + (with_lines ? [] : ['-g0']),
    override_options: ['optimization=g'])
  linked += declare_dependency(link_whole: [cases, test_main_lib]) # last, so that the libraries keep their inline functions
  test(name, executable('test-' + name, dependencies: linked, build_rpath: runtime_directory,
      link_args: with_lines ? [] : ['-Wl,--strip-debug']),
    timeout: 900)
endforeach
