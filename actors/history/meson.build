# What happened: commands as lines of text, and the actor that keeps them.
core_sources += files('describe.cpp', 'file_search.cpp', 'history_file.cpp', 'history_line.cpp', 'incidents.cpp')
actor_sources += files('history.cpp')

unit_tests += [['actors', files('describe.test.cpp', 'history_file.test.cpp')]]
