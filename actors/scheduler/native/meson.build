# The scheduler for a running cluster: its state in, assignments and reasons out.
planning_sources += files(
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
)

unit_tests += [['supervisor', files(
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
  'standing_placement.test.cpp',
)]]
