# The core of `troupe import-keepalived`. It reads files only through file_access.
import_sources += files(
  'convert.cpp',
  'hooks.cpp',
  'idle_settings.cpp',
  'input.cpp',
  'notes.cpp',
  'pairs.cpp',
  'preferences.cpp',
  'preprocess.cpp',
  'process_track.cpp',
  'report.cpp',
  'script_command.cpp',
  'script_effects.cpp',
  'script_track.cpp',
  'services.cpp',
  'settings.cpp',
  'syntax.cpp',
  'tracks.cpp',
  'unconverted.cpp',
  'values.cpp',
  'words.cpp',
)
unit_tests += [['imports', files('convert.test.cpp', 'syntax.test.cpp')]]
