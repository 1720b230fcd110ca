# The failure detector's core: SWIM with Lifeguard. No CAF, no I/O.
detector_core_lib = static_library('detector_core',
    'member.cpp',
    'news_queue.cpp',
    'probe_order.cpp',
    'suspicion.cpp',
    'swim.cpp',
    'swim_news.cpp',
    'swim_probe.cpp',
    'swim_spread.cpp',
  include_directories: root_inc, dependencies: [gossip_dep, conf_timers_dep, config_values_dep, trace_dep, fmt_dep])
detector_core_dep = declare_dependency(link_with: detector_core_lib, include_directories: root_inc,
  dependencies: [gossip_dep, conf_timers_dep, config_values_dep, trace_dep])

actor_sources += files('detector.cpp')
actor_tests += files('detector.test.cpp')

unit_tests += [['detector',
  files('cluster.test.cpp', 'rules.test.cpp', 'swim.test.cpp', 'test_cluster.cpp'),
  [detector_core_dep, gossip_codec_dep]]]
