# On the leader: who is lost and must be shot, what is due and how soon, what the cluster would do. Pure.
supervisor_needs = [cluster_core_dep, consensus_core_dep, detector_core_dep, scheduler_native_dep, agents_dep, fmt_dep]
supervisor_core_lib = static_library('supervisor_core',
  'adoption.cpp', 'handover_waits.cpp', 'late_nodes.cpp', 'probe_waits.cpp', 'replacements.cpp',
  'ordering.cpp', 'situation.cpp', 'passages.cpp', 'outlook.cpp', 'standstill.cpp', 'side_waits.cpp', 'turns.cpp', 'wait.cpp', 'notices.cpp', 'ready.cpp', 'pacing.cpp', 'placing.cpp', 'moves.cpp',
  'fence_plan.cpp', 'fence_queue.cpp', 'plan.cpp', 'undone.cpp', 'loss_watch.cpp', 'loss_evidence.cpp', 'election.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: supervisor_needs)
supervisor_core_dep = declare_dependency(link_with: supervisor_core_lib, include_directories: root_inc,
  dependencies: supervisor_needs)
actor_sources += files('supervisor.cpp', 'planner.cpp', 'director.cpp')

unit_tests += [['supervisor',
  files('election.test.cpp', 'fence_on_fail.test.cpp', 'fence_orders.test.cpp', 'fence_plan.test.cpp', 'fence_queue.test.cpp',
    'fence_spared.test.cpp', 'fence_storage.test.cpp', 'fence_unseen.test.cpp', 'fence_watchdog.test.cpp',
    'loss_watch.test.cpp', 'migration.test.cpp', 'moves.test.cpp', 'notices.test.cpp', 'on_fail.test.cpp',
    'pacing.test.cpp', 'passages.test.cpp', 'placing.test.cpp', 'plan.test.cpp', 'ready.test.cpp',
    'ready_orders.test.cpp', 'ready_roles.test.cpp', 'ready_ways.test.cpp', 'standstill.test.cpp', 'turns.test.cpp',
    'unknown_state.test.cpp'),
  [supervisor_core_dep]]]
