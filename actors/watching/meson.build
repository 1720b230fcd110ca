# What cores tell of their decisions with: no CAF.
env_sources += files('notebook.cpp', 'directory.cpp')

unit_tests += [['actors', files('observed.test.cpp')]]
