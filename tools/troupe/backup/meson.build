# troupe backup and troupe restore.
backup_core_needs = [command_values_dep, conf_dep, json_dep, fmt_dep] # few, because the fuzzer's build is slow
backup_core_lib = static_library('backup_core', 'backup_file.cpp', 'merge.cpp', 'protections.cpp',
  include_directories: root_inc, dependencies: backup_core_needs)
backup_core_dep = declare_dependency(link_with: backup_core_lib, dependencies: backup_core_needs)
backup_needs = [backup_core_dep, cli_text_dep, conf_sealed_dep, env_posix_dep]
backup_lib = static_library('backup', 'backup_command.cpp', 'changes_text.cpp', 'restore_command.cpp', 'secret_keys.cpp',
  include_directories: root_inc, dependencies: [backup_needs, agents_dep, cli11_dep])
backup_dep = declare_dependency(link_with: backup_lib, dependencies: backup_needs)

unit_tests += [['tools', files('backup.test.cpp'), backup_needs]]
