# An acceptor's memory: pure, over env's disk requests.
consensus_sources += files('frame.cpp', 'segment.cpp', 'writer.cpp', 'recovery.cpp', 'snapshot_file.cpp')

unit_tests += [['consensus', files(
  'damage.test.cpp',
  'journal.test.cpp',
  'life.test.cpp',
  'real_disk.test.cpp',
  'snapshot_file.test.cpp',
  'tear.test.cpp',
)]]
