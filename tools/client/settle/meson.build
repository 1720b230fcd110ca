# Waiting for the result of a change. For settle_dep, the program supplies ../ask.cpp.
poll_dep = declare_dependency(dependencies: [conf_dep, health_core_dep],
  link_with: static_library('poll', 'poll.cpp', include_directories: root_inc, dependencies: conf_dep))
settle_dep = declare_dependency(dependencies: [poll_dep, cli_text_dep],
  link_with: static_library('settle', 'wait.cpp', include_directories: root_inc, dependencies: [poll_dep, cli_text_dep]))
unit_tests += [['tools', files('poll.test.cpp', '../ask.cpp'), [settle_dep]]]
