# The console's screens. Pure: what is on them, and what a key does.
screens_lib = static_library('screens',
    'actions.cpp',
    'canvas.cpp',
    'draw.cpp',
    'judged.cpp',
    'known.cpp',
    'machinery.cpp',
    'overview.cpp',
    'page.cpp',
    'press.cpp',
    'subjects.cpp',
    'timeline.cpp', include_directories: root_inc, dependencies: cli_text_dep)
screens_dep = declare_dependency(link_with: screens_lib, include_directories: root_inc, dependencies: cli_text_dep)

# curses.h has names for everything: it stays alone in one translation unit.
curses_lib = static_library('curses_terminal', 'curses.cpp', include_directories: root_inc,
  dependencies: [screens_dep, ncurses_dep], override_options: ['unity=off'])
curses_dep = declare_dependency(link_with: curses_lib, dependencies: [screens_dep, ncurses_dep])

unit_tests += [['tools', files('canvas.test.cpp', 'screen.test.cpp'), [screens_dep]]]
