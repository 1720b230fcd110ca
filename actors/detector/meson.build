# The failure detector's core: SWIM with Lifeguard. No CAF, no I/O.
consensus_sources += files(
  'member.cpp',
  'news_queue.cpp',
  'probe_order.cpp',
  'suspicion.cpp',
  'swim.cpp',
  'swim_news.cpp',
  'swim_probe.cpp',
  'swim_spread.cpp',
)
actor_sources += files('detector.cpp')

unit_tests += [['actors', files('detector.test.cpp')]]

unit_tests += [['consensus', files('cluster.test.cpp', 'rules.test.cpp', 'swim.test.cpp', 'test_cluster.cpp')]]
