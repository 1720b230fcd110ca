# The node side that runs services.
core_sources += files(
  'act_text.cpp',
  'call_details.cpp',
  'calls.cpp',
  'checks.cpp',
  'duplicates.cpp',
  'effect_text.cpp',
  'host_watch.cpp',
  'lifecycle.cpp',
  'lifecycle_ends.cpp',
  'lifecycle_health.cpp',
  'lifecycle_launch.cpp',
  'lifecycle_readiness.cpp',
  'lone_stop.cpp',
  'node_view.cpp',
  'node_view_secrets.cpp',
  'reporter.cpp',
  'turnstile.cpp',
  'verdict.cpp',
)
actor_sources += files(
  'executor.cpp',
  'executor_addresses.cpp',
  'executor_host.cpp',
  'executor_modes.cpp',
  'executor_systemd.cpp',
  'resource_actor.cpp',
)
console_sources += files('executor_commands.cpp', 'executor_units.cpp')

unit_tests += [['resource', files(
  'act_text.test.cpp',
  'calls.test.cpp',
  'checks.test.cpp',
  'effect_text.test.cpp',
  'glances.test.cpp',
  'hang.test.cpp',
  'lifecycle.test.cpp',
  'lifecycle_health.test.cpp',
  'lifecycle_launch.test.cpp',
  'migration.test.cpp',
  'order.test.cpp',
  'reload.test.cpp',
  'reporter.test.cpp',
  'turnstile.test.cpp',
  'unit.test.cpp',
  'view.test.cpp',
)]]
