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
  'engine/primary_dependents.cpp',
  'engine/capacity.cpp',
  'engine/circles.cpp',
)
