# Each fuzzer is a function of targets.hpp, and with -Dfuzz=true (clang) also a program that tools/fuzz runs.
# A program names few libraries, because that build is slow. It compiles single files of the large ones.
scenario_reader = files('../../tools/sim/scenarios/fault.cpp', '../../tools/sim/scenarios/scenario_file.cpp')
host_readers = files('../../actors/env/posix_host.cpp', '../../tools/troupe/takeover/environment.cpp')
fuzzers = {
  # name: [libraries, further sources]
  'backup': [config_libraries, backup_format],
  'cib': [import_libraries],
  'configuration': [config_libraries],
  'corosync': [import_libraries],
  'join': [['types', 'transport']],
  'keepalived': [import_libraries],
  'metadata': [config_libraries + ['agents']],
  'nesting': [config_libraries],
  'small_files': [config_libraries + ['sbd'], host_readers + scenario_reader],
  'token': [['types', 'transport']],
}
foreach fuzzer, row : fuzzers
  target = files('any_' + fuzzer + '.cpp')
  unit_tests += [['imports', target]]
  if get_option('fuzz')
    linked = []
    foreach library : row[0]
      linked += library_deps[library]
    endforeach
    executable('fuzz-' + fuzzer, target, row.get(1, []),
      configure_file(input: 'entry.cpp.in', output: 'entry_' + fuzzer + '.cpp', configuration: {'name': fuzzer}),
      dependencies: linked, link_args: '-fsanitize=fuzzer', include_directories: root_inc)
  endif
endforeach

unit_tests += [['imports', files('kept_inputs.test.cpp') + scenario_reader]]
