# Each fuzzer is a function of targets.hpp, and with -Dfuzz=true (clang) also a program that tools/fuzz runs.
# Each has its own library, so that its program needs only the code under test.
fuzzers = {
  'backup': [backup_core_dep, conf_sealed_dep],
  'cib': [import_cib_dep],
  'corosync': [import_cib_dep],
  'join': [enrollment_dep],
  'keepalived': [keepalived_dep],
  'token': [enrollment_dep],
}
fuzzer_deps = []
foreach fuzzer, needs : fuzzers
  fuzzer_dep = declare_dependency(dependencies: needs, link_with: static_library('any_' + fuzzer,
    'any_' + fuzzer + '.cpp', include_directories: root_inc, dependencies: needs))
  fuzzer_deps += fuzzer_dep
  if get_option('fuzz')
    executable('fuzz-' + fuzzer,
      configure_file(input: 'entry.cpp.in', output: 'entry_' + fuzzer + '.cpp', configuration: {'name': fuzzer}),
      dependencies: fuzzer_dep, link_args: '-fsanitize=fuzzer', include_directories: root_inc)
  endif
endforeach

unit_tests += [['pacemaker', files('kept_inputs.test.cpp'), fuzzer_deps]]
