# The actors and their pure cores. Each folder has a library NAME_core (no CAF), and adds its actors to the one library
# `actors`: CAF and what every actor makes of its templates are compiled once a batch of files, not once a folder.
actor_sources = []
actor_tests = [] # sources of tests that need the actors
subdir('env')
subdir('watching')
subdir('threads')
subdir('history')
subdir('links')
subdir('consensus')
subdir('cluster')
subdir('detector')
subdir('fencing')
subdir('address')
subdir('resource')
subdir('watchdog')
subdir('attributes')
subdir('alerts')
subdir('tracking')
subdir('scheduler')
subdir('scheduler/native')
subdir('supervisor')
subdir('operations')
subdir('node')
subdir('console/health')
subdir('console/inquiry')
subdir('console/checks')
subdir('console/enrollment')
subdir('console/service')

actor_needs = [address_core_dep, admission_dep, alerts_core_dep, attributes_core_dep, checks_core_dep, cluster_core_dep, consensus_codec_dep, consensus_core_dep, console_service_core_dep,
  detector_core_dep, fencing_core_dep, gossip_codec_dep, history_core_dep, inquiry_core_dep, node_core_dep, drain_dep,
  operations_core_dep, resource_core_dep, supervisor_core_dep, tracking_core_dep, transport_dep, watchdog_core_dep, watching_dep, caf_dep, fmt_dep]
actors_lib = static_library('actors', actor_sources, include_directories: root_inc, dependencies: actor_needs,
  override_options: for_speed + ['unity_size=20'])
actors_dep = declare_dependency(link_with: actors_lib, include_directories: root_inc, dependencies: actor_needs)
unit_tests += [['actors', actor_tests, [actors_dep]]]
