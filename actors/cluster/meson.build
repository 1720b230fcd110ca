# Cluster state and apply(): the safety kernel.
cluster_core_lib = static_library('cluster_core',
  'log_history.cpp',
  'state.cpp', 'state_codec.cpp', 'reprobe.cpp', 'holdings.cpp', 'left_over.cpp', 'front_desk.cpp', 'wishes.cpp', 'proposer.cpp', 'arrivals.cpp', 'soundness.cpp',
  'apply.cpp', 'fold.cpp', 'new_lineage.cpp', 'unreadable.cpp', 'attributes.cpp', 'conditions.cpp', 'guests.cpp', 'health.cpp', 'kept_news.cpp', 'device_reach.cpp', 'migration.cpp', 'status_view.cpp', 'plants.cpp',
  'rules_membership.cpp', 'rules_config.cpp', 'rules_acts.cpp', 'rules_reports.cpp', 'rules_failures.cpp', 'rules_fencing.cpp', 'rules_leases.cpp', 'rules_denied.cpp',
  'rules_attributes.cpp', 'rules_calendars.cpp', 'rules_maintenance.cpp', 'rules_notices.cpp', 'rules_orders.cpp', 'rules_versions.cpp', 'cluster_clock.cpp', 'calendar_watch.cpp',
  'lease_coverage.cpp', 'rules_locks.cpp', 'rules_storage.cpp', 'storage_access.cpp', 'fence_conflicts.cpp', 'power_cycle.cpp',
  include_directories: root_inc, dependencies: [console_codec_dep, consensus_values_dep, exit_codes_dep])
cluster_core_dep = declare_dependency(link_with: cluster_core_lib, include_directories: root_inc,
  dependencies: [console_codec_dep, consensus_values_dep, exit_codes_dep])

actor_sources += files('ledger.cpp', 'ledger_apply.cpp', 'ledger_calendars.cpp', 'ledger_leader.cpp', 'ledger_orders.cpp')

unit_tests += [['cluster',
  files('arrivals.test.cpp', 'attributes.test.cpp', 'calendar_watch.test.cpp', 'cluster_clock.test.cpp',
    'failures.test.cpp', 'front_desk.test.cpp', 'golden.test.cpp', 'kernel.test.cpp', 'kernel_fencing.test.cpp',
    'leases.test.cpp', 'maintenance.test.cpp', 'migration.test.cpp', 'one_node.test.cpp', 'orders.test.cpp',
    'proposer.test.cpp', 'refusals.test.cpp', 'state.test.cpp', 'storage_access.test.cpp', 'versions.test.cpp',
    'wishes.test.cpp', 'witness.test.cpp'),
  [cluster_core_dep]]]
