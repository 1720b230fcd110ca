# The core of `troupe import-keepalived`. It reads files only through file_access.
keepalived_lib = static_library('keepalived',
    'convert.cpp',
    'input.cpp',
    'notes.cpp',
    'preferences.cpp',
    'preprocess.cpp',
    'report.cpp',
    'script_track.cpp',
    'services.cpp',
    'settings.cpp',
    'syntax.cpp',
    'tracks.cpp',
    'unconverted.cpp',
    'values.cpp',
    'words.cpp',
  include_directories: root_inc, dependencies: [conf_dep, fmt_dep], override_options: ['unity_size=20'])
keepalived_dep = declare_dependency(link_with: keepalived_lib, dependencies: [conf_dep, fmt_dep])
unit_tests += [['keepalived', files('convert.test.cpp', 'syntax.test.cpp'), [keepalived_dep]]]
