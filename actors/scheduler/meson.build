# Where everything belongs: the engine takes facts, and knows neither who runs a cluster nor how it says what it found.
engine_sources += files(
  'engine/scores.cpp',
  'engine/avoidance.cpp',
  'engine/resolve_colocations.cpp',
  'engine/assign.cpp',
  'engine/colocation.cpp',
  'engine/wishes.cpp',
  'engine/group_wishes.cpp',
  'engine/instances.cpp',
  'engine/promotion.cpp',
  'engine/capacity.cpp',
  'engine/circles.cpp',
)

# The mandatory rules, their verifier, and the search for a better placement.
engine_sources += files(
  'repair/rules.cpp',
  'repair/pruning.cpp',
  'repair/costs.cpp',
  'repair/search.cpp',
  'repair/protection.cpp',
  'repair/evictions.cpp',
  'repair/goals.cpp',
  'repair/staying.cpp',
  'repair/waiting.cpp',
  'repair/repair.cpp',
  'repair/conflict.cpp',
  'repair/offer.cpp',
)
