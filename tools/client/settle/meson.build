# Waiting for the result of a change.
client_sources += files('poll.cpp', 'wait.cpp')
unit_tests += [['tools', files('poll.test.cpp')]]
