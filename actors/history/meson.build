# What happened: commands as lines of text, and the actor that keeps them.
history_core_lib = static_library('history_core', 'describe.cpp', 'file_search.cpp', 'history_file.cpp', 'history_line.cpp',
  'incidents.cpp', include_directories: root_inc, dependencies: [console_codec_dep, env_dep, fmt_dep])
history_core_dep = declare_dependency(link_with: history_core_lib, include_directories: root_inc,
  dependencies: [console_codec_dep, env_dep, fmt_dep])
actor_sources += files('history.cpp')

unit_tests += [['actors', files('describe.test.cpp', 'history_file.test.cpp'), [history_core_dep]]]
