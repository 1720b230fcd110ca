# Waiting for the result of a change. The program supplies ../ask.cpp.
settle_dep = declare_dependency(dependencies: cli_text_dep,
  link_with: static_library('settle', 'assess.cpp', 'requests.cpp', 'wait.cpp',
    include_directories: root_inc, dependencies: cli_text_dep))
unit_tests += [['tools', files('assess.test.cpp', '../ask.cpp'), [settle_dep]]]
