# The simulator. core: time, faults, network, disks, processes, without CAF; sim: daemons and the world, with it.
sim_core_lib = static_library('sim_core',
  'restore_plans.cpp',
  'active_faults.cpp', 'agent_programs.cpp', 'disk_array.cpp', 'disk_image.cpp', 'drill_faults.cpp', 'effects.cpp', 'event_queue.cpp', 'everyday.cpp',
  'fabric.cpp', 'fabric_streams.cpp', 'fault.cpp', 'fencing_draws.cpp', 'kernel.cpp', 'network_card.cpp', 'network_draws.cpp', 'plants.cpp', 'power_grid.cpp',
  'stall_draws.cpp',
  'sbd_disk.cpp', 'watchdog_draws.cpp',
  'process_table.cpp', 'scenario.cpp', 'sim_disk.cpp', 'sim_processes.cpp', 'sim_watchdog.cpp', 'sparse_bytes.cpp', 'trace.cpp', 'truth.cpp',
  'optional_draws.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: [env_dep, fmt_dep])
sim_scenario_lib = static_library('sim_scenario', 'scenario_file.cpp',
  include_directories: root_inc, dependencies: [types_dep, fmt_dep, toml_dep])
sim_core_dep = declare_dependency(link_with: [sim_core_lib, sim_scenario_lib], include_directories: root_inc,
  dependencies: [env_dep, fmt_dep, toml_dep])

sim_lib = static_library('sim',
  'restores.cpp', 'judges/restored_logs.cpp',
  'calendars.cpp', 'daemon.cpp', 'drawn_cluster.cpp', 'drills.cpp', 'invariants.cpp', 'judges/absence.cpp', 'judges/alerted.cpp', 'judges/brake.cpp', 'judges/cluster_time.cpp',
  'judges/early_acts.cpp', 'judges/expiry.cpp', 'judges/failover.cpp', 'judges/following.cpp', 'judges/grants.cpp', 'judges/guarded.cpp', 'judges/heeded.cpp', 'judges/independence.cpp', 'judges/in_turn.cpp', 'judges/kept_word.cpp', 'judges/last_word.cpp', 'judges/late_starts.cpp', 'judges/lone_nodes.cpp', 'judges/maintenance.cpp', 'judges/memory.cpp', 'judges/moves.cpp', 'judges/promises.cpp', 'judges/log_observer.cpp',
  'judges/needless_fencing.cpp', 'judges/needless_stops.cpp', 'judges/order_and_place.cpp', 'judges/other_ways.cpp', 'judges/ranks.cpp', 'judges/recovery.cpp', 'judges/resets.cpp', 'judges/retries.cpp', 'judges/single_active.cpp',
  'judges/sound_nodes.cpp', 'judges/sound_words.cpp', 'judges/stability.cpp', 'judges/stale_acts.cpp', 'judges/switched_on.cpp', 'judges/told_after.cpp', 'judges/votes.cpp', 'judges/weather.cpp', 'judges/witness.cpp',
  'judges/tolerated_stalls.cpp',
  'judges/watchdog_proofs.cpp',
  'load.cpp', 'log_invariants.cpp', 'operators.cpp', 'ping_daemons.cpp', 'run.cpp', 'scheduler.cpp', 'sweep.cpp', 'upgrades.cpp', 'world.cpp', 'world_faults.cpp', 'wrong_plans.cpp',
  'judges/keys.cpp', 'shared_storage.cpp', 'drawn_cloud.cpp', 'guest_machines.cpp', 'judges/scarcity.cpp', 'judges/lost_majority.cpp',
  'judges/going_alone.cpp',
  'judges/boot_probes.cpp', 'judges/excuses.cpp', 'judges/health.cpp', 'judges/own_majority.cpp', 'judges/serving.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: [sim_core_dep, actors_dep, supervisor_core_dep, succession_dep, one_thread_dep])
sim_dep = declare_dependency(link_with: sim_lib, include_directories: root_inc,
  dependencies: [sim_core_dep, actors_dep, one_thread_dep])

unit_tests += [['sim',
  files('cluster_time.test.cpp', 'cut_link.test.cpp', 'disk_image.test.cpp', 'drawn_cluster.test.cpp',
    'judges/devices.test.cpp', 'judges/going_alone.test.cpp', 'judges/habits.test.cpp', 'judges/heard.test.cpp',
    'judges/judges.test.cpp', 'judges/late_starts.test.cpp', 'judges/losses.test.cpp', 'judges/memory.test.cpp',
    'judges/operators.test.cpp', 'judges/order.test.cpp', 'kernel.test.cpp', 'large_command.test.cpp',
    'judges/availability.test.cpp',
    'leaving.test.cpp', 'process_table.test.cpp', 'run.test.cpp', 'scenario.test.cpp', 'sim_network.test.cpp',
    'unreadable_command.test.cpp', 'world.test.cpp'),
  [sim_core_dep, sim_dep, conf_dep]]]
