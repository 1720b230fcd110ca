# The agent troupe:address and its lease.
address_core_lib = static_library('address_core', 'grantor.cpp', 'holder.cpp', 'holder_calls.cpp', 'renewal.cpp',
  include_directories: root_inc, dependencies: [cluster_core_dep, agents_dep])
address_core_dep = declare_dependency(link_with: address_core_lib, include_directories: root_inc,
  dependencies: [cluster_core_dep, agents_dep])
actor_sources += files('keeper.cpp')

unit_tests += [['resource', files('grantor.test.cpp', 'holder.test.cpp'), [address_core_dep]]]
