# Waiting for the result of a change.
client_sources += files('ending.cpp', 'poll.cpp', 'wait.cpp')
unit_tests += [['tools', files('ending.test.cpp', 'poll.test.cpp')]]
