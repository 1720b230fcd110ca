# The simulator. core: time, faults, network, disks, processes, without CAF; sim: daemons and the world, with it.
sim_core_lib = static_library('sim_core',
  'scenarios/restore_plans.cpp',
  'active_faults.cpp', 'machines/agent_programs.cpp', 'machines/disk_array.cpp', 'machines/disk_image.cpp', 'scenarios/drill_faults.cpp', 'effects.cpp', 'event_queue.cpp', 'scenarios/everyday.cpp',
  'machines/fabric.cpp', 'machines/fabric_streams.cpp', 'scenarios/fault.cpp', 'scenarios/fencing_draws.cpp', 'kernel.cpp', 'machines/network_card.cpp', 'scenarios/network_draws.cpp', 'plants.cpp', 'machines/power_grid.cpp',
  'scenarios/stall_draws.cpp',
  'machines/sbd_disk.cpp', 'scenarios/watchdog_draws.cpp',
  'machines/process_table.cpp', 'scenarios/scenario.cpp', 'machines/sim_disk.cpp', 'machines/sim_processes.cpp', 'machines/sim_watchdog.cpp', 'machines/sparse_bytes.cpp', 'trace.cpp', 'truth.cpp',
  'scenarios/optional_draws.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: [env_dep, fmt_dep])
sim_scenario_lib = static_library('sim_scenario', 'scenarios/scenario_file.cpp',
  include_directories: root_inc, dependencies: [types_dep, fmt_dep, toml_dep])
sim_core_dep = declare_dependency(link_with: [sim_core_lib, sim_scenario_lib], include_directories: root_inc,
  dependencies: [env_dep, fmt_dep, toml_dep])

sim_lib = static_library('sim',
  'scenarios/restores.cpp', 'judges/safety/restored_logs.cpp',
  'machines/calendars.cpp', 'machines/daemon.cpp', 'scenarios/drawn_cluster.cpp', 'scenarios/drills.cpp', 'invariants.cpp', 'judges/absence.cpp', 'judges/alerted.cpp', 'judges/safety/brake.cpp', 'judges/safety/cluster_time.cpp',
  'judges/safety/early_acts.cpp', 'judges/expiry.cpp', 'judges/availability/failover.cpp', 'judges/availability/following.cpp', 'judges/safety/grants.cpp', 'judges/safety/guarded.cpp', 'judges/heeded.cpp', 'judges/availability/independence.cpp', 'judges/safety/in_turn.cpp', 'judges/safety/kept_word.cpp', 'judges/safety/last_word.cpp', 'judges/safety/late_starts.cpp', 'judges/availability/lone_nodes.cpp', 'judges/maintenance.cpp', 'judges/memory.cpp', 'judges/moves.cpp', 'judges/safety/promises.cpp', 'judges/log_observer.cpp',
  'judges/availability/needless_fencing.cpp', 'judges/availability/needless_stops.cpp', 'judges/safety/order_and_place.cpp', 'judges/availability/other_ways.cpp', 'judges/ranks.cpp', 'judges/availability/recovery.cpp', 'judges/availability/resets.cpp', 'judges/availability/retries.cpp', 'judges/safety/single_active.cpp',
  'judges/availability/sound_nodes.cpp', 'judges/safety/sound_words.cpp', 'judges/availability/stability.cpp', 'judges/safety/stale_acts.cpp', 'judges/availability/switched_on.cpp', 'judges/told_after.cpp', 'judges/safety/votes.cpp', 'judges/weather.cpp', 'judges/safety/witness.cpp',
  'judges/availability/tolerated_stalls.cpp',
  'judges/safety/watchdog_proofs.cpp',
  'load.cpp', 'log_invariants.cpp', 'scenarios/operators.cpp', 'machines/ping_daemons.cpp', 'run.cpp', 'machines/scheduler.cpp', 'sweep.cpp', 'scenarios/upgrades.cpp', 'world.cpp', 'world_faults.cpp', 'scenarios/wrong_plans.cpp',
  'judges/safety/keys.cpp', 'scenarios/shared_storage.cpp', 'scenarios/drawn_cloud.cpp', 'machines/guest_machines.cpp', 'judges/availability/scarcity.cpp', 'judges/availability/lost_majority.cpp',
  'judges/safety/going_alone.cpp',
  'judges/safety/boot_probes.cpp', 'judges/excuses.cpp', 'judges/health.cpp', 'judges/availability/own_majority.cpp', 'judges/availability/serving.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: [sim_core_dep, actors_dep, supervisor_core_dep, succession_dep, one_thread_dep])
sim_dep = declare_dependency(link_with: sim_lib, include_directories: root_inc,
  dependencies: [sim_core_dep, actors_dep, one_thread_dep])

unit_tests += [['sim',
  files('cluster_time.test.cpp', 'cut_link.test.cpp', 'machines/disk_image.test.cpp', 'scenarios/drawn_cluster.test.cpp',
    'judges/testing/devices.test.cpp', 'judges/testing/going_alone.test.cpp', 'judges/testing/habits.test.cpp', 'judges/testing/heard.test.cpp',
    'judges/testing/judges.test.cpp', 'judges/testing/late_starts.test.cpp', 'judges/testing/losses.test.cpp', 'judges/testing/memory.test.cpp',
    'judges/testing/operators.test.cpp', 'judges/testing/order.test.cpp', 'kernel.test.cpp', 'large_command.test.cpp',
    'judges/testing/availability.test.cpp',
    'leaving.test.cpp', 'machines/process_table.test.cpp', 'run.test.cpp', 'scenarios/scenario.test.cpp', 'machines/sim_network.test.cpp',
    'unreadable_command.test.cpp', 'world.test.cpp'),
  [sim_core_dep, sim_dep, conf_dep]]]

subdir('storms')
subdir('crowd')
programs += {'troupe-sim': [files('main.cpp'), [sim_dep, crowd_dep, storms_dep, cli11_dep, fmt_dep, tcmalloc_dep]]}
