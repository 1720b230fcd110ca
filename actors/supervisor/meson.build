# On the leader: who is lost and must be shot, what is due and how soon, what the cluster would do. Pure.
supervisor_needs = [cluster_core_dep, consensus_core_dep, detector_core_dep, scheduler_native_dep, agents_dep, fmt_dep]
supervisor_core_lib = static_library('supervisor_core',
  'placement/adoption.cpp', 'actions/handover_waits.cpp', 'node_loss/late_nodes.cpp', 'actions/probe_waits.cpp', 'actions/replacements.cpp',
  'actions/ordering.cpp', 'actions/situation.cpp', 'actions/passages.cpp', 'actions/outlook.cpp', 'actions/standstill.cpp', 'actions/side_waits.cpp', 'actions/turns.cpp', 'actions/wait.cpp', 'actions/notices.cpp', 'actions/ready.cpp', 'actions/pacing.cpp', 'placement/placing.cpp', 'placement/moves.cpp',
  'node_loss/fence_plan.cpp', 'node_loss/fence_queue.cpp', 'actions/plan.cpp', 'actions/undone.cpp', 'node_loss/loss_watch.cpp', 'node_loss/loss_evidence.cpp', 'node_loss/election.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: supervisor_needs)
supervisor_core_dep = declare_dependency(link_with: supervisor_core_lib, include_directories: root_inc,
  dependencies: supervisor_needs)
actor_sources += files('supervisor.cpp', 'placement/planner.cpp', 'director.cpp')

unit_tests += [['supervisor',
  files('node_loss/election.test.cpp', 'node_loss/fence_on_fail.test.cpp', 'node_loss/fence_orders.test.cpp', 'node_loss/fence_plan.test.cpp', 'node_loss/fence_queue.test.cpp',
    'node_loss/fence_spared.test.cpp', 'node_loss/fence_storage.test.cpp', 'node_loss/fence_unseen.test.cpp', 'node_loss/fence_watchdog.test.cpp',
    'node_loss/loss_watch.test.cpp', 'testing/migration.test.cpp', 'placement/moves.test.cpp', 'actions/notices.test.cpp', 'testing/on_fail.test.cpp',
    'actions/pacing.test.cpp', 'actions/passages.test.cpp', 'placement/placing.test.cpp', 'actions/plan.test.cpp', 'actions/ready.test.cpp',
    'testing/ready_orders.test.cpp', 'testing/ready_roles.test.cpp', 'testing/ready_ways.test.cpp', 'actions/standstill.test.cpp', 'actions/turns.test.cpp',
    'testing/unknown_state.test.cpp'),
  [supervisor_core_dep]]]
