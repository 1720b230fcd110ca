# Fencing on a node: what it has to shoot, and an actor per device.
core_sources += files(
  'device_calls.cpp',
  'device_health.cpp',
  'device_queue.cpp',
  'device_work.cpp',
  'duties.cpp',
  'duties_steps.cpp',
  'duties_survey.cpp',
  'level_survey.cpp',
  'plug_health.cpp',
  'routes.cpp',
  'power_on_retries.cpp',
  'silence_check.cpp',
  'precedence.cpp',
  'obedience.cpp',
  'split_duties.cpp',
  'admission.cpp',
  'shut_outs.cpp',
  'slowest_off.cpp',
  'power_readings.cpp',
  'supply_readings.cpp',
)
actor_sources += files('device.cpp', 'fencing.cpp', 'fencing_boot.cpp', 'fencing_plugs.cpp', 'fencing_split.cpp')

unit_tests += [['resource', files(
  'device_work.test.cpp',
  'duties.test.cpp',
  'obedience.test.cpp',
  'power_on_retries.test.cpp',
  'silence_check.test.cpp',
  'split_duties.test.cpp',
  'storage.test.cpp',
  'supply_readings.test.cpp',
  'turn_schedule.test.cpp',
  'turns.test.cpp',
)]]
