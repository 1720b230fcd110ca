# Join tokens and the protocol of `troupe join`.
enrollment_lib = static_library('enrollment', 'client.cpp', 'gate.cpp', 'protocol.cpp', 'token.cpp',
  include_directories: root_inc, dependencies: transport_dep)
enrollment_dep = declare_dependency(link_with: enrollment_lib, dependencies: transport_dep)
unit_tests += [['transport', files('enrollment.test.cpp'), [enrollment_dep]]]
