# The scheduler for a running cluster: its state in, assignments and reasons out.
scheduler_native_lib = static_library('scheduler_native',
    'address_facts.cpp',
    'companions.cpp',
    'drawbacks.cpp',
    'situation.cpp',
    'node_facts.cpp',
    'placement_facts.cpp',
    'place_cluster.cpp',
    'parts.cpp',
    'standing_placement.cpp',
    'explain.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: [cluster_core_dep, scheduler_engine_dep, agents_dep])
scheduler_native_dep = declare_dependency(link_with: scheduler_native_lib, include_directories: root_inc,
  dependencies: [cluster_core_dep, scheduler_engine_dep, agents_dep])

unit_tests += [['scheduler',
  files(
    'address_facts.test.cpp',
    'cloned_groups.test.cpp',
    'colocations.test.cpp',
    'drawbacks.test.cpp',
    'failures.test.cpp',
    'locations.test.cpp',
    'long_groups.test.cpp',
    'nodes.test.cpp',
    'promotion.test.cpp',
    'rules.test.cpp',
    'spread.test.cpp',
    'stability.test.cpp',
    'standing_placement.test.cpp'),
  [scheduler_native_dep]]]
