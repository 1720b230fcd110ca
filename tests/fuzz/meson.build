# Fuzzers: each a function that takes any text (tested here on the inputs that were kept), and with -Dfuzz=true (clang) a
# program of libFuzzer's; tools/fuzz builds and runs them.
any_cib_lib = static_library('any_cib', 'any_cib.cpp', include_directories: root_inc,
  dependencies: [import_cib_dep, simulate_parts_dep])
any_cib_dep = declare_dependency(link_with: any_cib_lib, include_directories: root_inc,
  dependencies: [import_cib_dep, simulate_parts_dep])
if get_option('fuzz')
  executable('fuzz-cib', 'fuzz_cib.cpp', dependencies: any_cib_dep, link_args: '-fsanitize=fuzzer',
    include_directories: root_inc)
  executable('fuzz-keepalived', 'fuzz_keepalived.cpp', dependencies: keepalived_dep, link_args: '-fsanitize=fuzzer',
    include_directories: root_inc)
endif

unit_tests += [['pacemaker', files('kept_inputs.test.cpp'), [any_cib_dep]]]
