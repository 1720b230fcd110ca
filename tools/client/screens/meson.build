# The console's screens. Pure: what is on them, and what a key does.
client_sources += files(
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
  'timeline.cpp',
)
curses_sources += files('curses.cpp')

unit_tests += [['tools', files('canvas.test.cpp', 'screen.test.cpp')]]
