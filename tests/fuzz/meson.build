# Each fuzzer is a function of targets.hpp, and with -Dfuzz=true (clang) also a program that tools/fuzz runs.
# A program names few libraries, because that build is slow.
fuzzers = {
  'backup': config_libraries,
  'cib': import_libraries,
  'corosync': import_libraries,
  'join': ['types', 'transport'],
  'keepalived': import_libraries,
  'token': ['types', 'transport'],
}
foreach fuzzer, needed : fuzzers
  target = files('any_' + fuzzer + '.cpp')
  unit_tests += [['imports', target]]
  if get_option('fuzz')
    linked = []
    foreach library : needed
      linked += library_deps[library]
    endforeach
    executable('fuzz-' + fuzzer, target, fuzzer == 'backup' ? backup_format : [],
      configure_file(input: 'entry.cpp.in', output: 'entry_' + fuzzer + '.cpp', configuration: {'name': fuzzer}),
      dependencies: linked, link_args: '-fsanitize=fuzzer', include_directories: root_inc)
  endif
endforeach

unit_tests += [['imports', files('kept_inputs.test.cpp')]]
