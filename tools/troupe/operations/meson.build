# What commands use to request an operation and to follow it.
operation_command_sources += files('client.cpp', 'remains.cpp')
