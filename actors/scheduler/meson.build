# Where everything belongs: the engine takes facts, and knows neither who runs a cluster nor how it says what it found.
scheduler_engine_lib = static_library('scheduler_engine',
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
  override_options: for_speed, include_directories: root_inc, dependencies: types_dep)
scheduler_engine_dep = declare_dependency(link_with: scheduler_engine_lib, include_directories: root_inc, dependencies: types_dep)
