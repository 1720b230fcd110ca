# Attributes of nodes, as agents read and set them. attributes_core: pure.
attributes_core_lib = static_library('attributes_core', 'book.cpp', 'dampening.cpp', 'finding_publisher.cpp',
  include_directories: root_inc, dependencies: cluster_core_dep)
attributes_core_dep = declare_dependency(link_with: attributes_core_lib, include_directories: root_inc,
  dependencies: cluster_core_dep)

actor_sources += files('attributes.cpp')

unit_tests += [['actors', files('book.test.cpp', 'dampening.test.cpp', 'finding_publisher.test.cpp'), [attributes_core_dep]]]
