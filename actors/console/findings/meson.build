# The findings of a status, and their grouping into problems; pure.
status_sources += files(
  'resources.cpp',
)

unit_tests += [['console', files(
  'resources.test.cpp',
)]]
