# troupe backup and troupe restore.
backup_format = files('backup_file.cpp', 'merge.cpp', 'protections.cpp') # also compiled by its fuzzer
command_core_sources += backup_format
command_sources += files('backup_command.cpp', 'changes_text.cpp', 'restore_command.cpp', 'secret_keys.cpp')

unit_tests += [['tools', files('backup.test.cpp')]]
