# What crosses rooms: the main() of the unit tests, the source rules, whole-system tests.

# The only source that contains the path of the checkout. All others are the same for ccache in every clone.
source_root = configure_file(input: 'source_root.cpp.in', output: 'source_root.cpp',
  configuration: {'path': meson.project_source_root()})
test_main_lib = static_library('test_main', 'test_main.cpp', source_root, override_options: ['unity=off'])
test_main_dep = declare_dependency(link_whole: test_main_lib, include_directories: root_inc)

# The executor against the kernel, on the simulator's scheduler.

# Keys of cluster.toml, carried out by the leader's cores and the kernel.

test('source-rules', find_program('source_rules.py'), args: [meson.project_source_root()],
  suite: ['quick'])
test('tools-help', find_program('tools_help.py'), args: [meson.project_source_root()], suite: ['quick'])

test('fence-aws-tag', find_program('fence_aws_tag.py'), args: [meson.project_source_root()], suite: ['quick'])
test('container-agent', find_program('container_agent.py'), args: [meson.project_source_root()], suite: ['quick'])
test('galera-evict', find_program('galera_evict.py'), args: [meson.project_source_root()], suite: ['quick'])

# Two run at a time, the longest first (`priority`), so that two processors are busy to the end. Real daemons are judged by
# what happens and not by how soon, so they may have a neighbour; whose cases share something of the machine, measure, or
# count how often somebody was lost within a short `tolerate` is alone (`is_parallel: false`). The suite `background` runs
# beside all of them, on what they leave of the processors. So does the compiler: who needs more than `tools/build --programs`
# makes, or asks ninja, is in the suite `after-build`.
test('sim-cli', find_program('sim_cli.py'), args: [built['troupe-sim']], suite: ['slow'], timeout: 300)
test('sim-seeds', find_program('sim_seeds.py'), args: [built['troupe-sim']], suite: ['background'], timeout: 3000)
test('troupe-command', find_program('troupe_command.py'),
  args: [built['troupe'], meson.project_source_root() / 'conf/examples'], suite: ['quick'])
# The peer's cases, where they lie beside the project (not part of it).
test('scheduler-cases', find_program('scheduler_cases.py'), args: [meson.project_source_root(), meson.project_build_root()],
  suite: ['slow'], timeout: 600)

test('import-cases', find_program('import_cases.py'), args: [meson.project_source_root(), meson.project_build_root()],
  depends: [built['troupe']], suite: ['slow'], priority: 5, timeout: 600)

test('real-cluster', find_program('real_cluster.py'), args: [built['troupe'], built['trouped']],
  depends: built['troupe-agent-commands'], is_parallel: false, timeout: 300)

# Needs root, to become another user.
test('access-rights', find_program('access_rights.py'), args: [built['troupe'], built['trouped']],
  depends: built['troupe-agent-commands'], is_parallel: false, timeout: 300)
test('secrets', find_program('secret_values.py'), args: [built['troupe'], built['trouped']], is_parallel: false, timeout: 300)
test('recover', find_program('recover.py'), args: [built['troupe'], built['trouped']], is_parallel: false, timeout: 300)
test('console-screen', find_program('console_screen.py'), args: [built['troupe'], built['trouped']], is_parallel: false,
  timeout: 300)
test('changes-undone', find_program('changes_undone.py'), args: [built['troupe'], built['trouped']], is_parallel: false,
  timeout: 300)

test('completion', find_program('completion.py'), args: [built['troupe'], built['trouped']], is_parallel: false, timeout: 300)

test('alerts', find_program('alerts.py'), args: [built['troupe'], built['trouped']], is_parallel: false, timeout: 300)

test('operator-orders', find_program('operator_orders.py'), args: [built['troupe'], built['trouped']], is_parallel: false,
  timeout: 300)

# Actors on simulated machines: they may know the simulator, which no room may.
test('lab', find_program('lab_test.py'), is_parallel: false, timeout: 300)
test('demo', find_program('demo.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-agent-commands']], is_parallel: false, timeout: 600)
# Needs root: machines with networks of their own.
test('whole-cluster', find_program('whole_cluster.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-agent-commands']], is_parallel: false, timeout: 900, suite: ['slow'])
test('two-nodes', find_program('two_nodes.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-agent-commands']], is_parallel: false, timeout: 600, suite: ['slow'])
test('four-voters', find_program('four_voters.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-agent-commands']], priority: 5, timeout: 600, suite: ['slow'])
test('light-nodes', find_program('light_nodes.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-agent-commands']], priority: 5, timeout: 600, suite: ['slow'])
test('released-data', find_program('released_data.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-agent-commands']], is_parallel: false, timeout: 900, suite: ['slow'])
subdir('fuzz')
# What `meson install` leaves, in a folder of its own.
test('installation', find_program('installation.py'), args: [meson.project_build_root()], depends: installed,
  suite: ['quick', 'after-build'])
test('metrics', find_program('metrics.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-metrics']], is_parallel: false, timeout: 300)
test('rehearse-and-report', find_program('rehearse_and_report.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-sim']], is_parallel: false, timeout: 300)
test('web-page', find_program('web_page.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-web']], is_parallel: false, timeout: 300)
test('web-browser', find_program('web_browser.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-web']], is_parallel: false, timeout: 300)
# Needs root, and the agents of Debian's packages.
test('promotion', find_program('promotion.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-agent-commands']], priority: 5, timeout: 900, suite: ['slow'])
# Needs root. An address with a real proxy; the other services and faults of that program are run by hand.
test('services', find_program('../tools/test-services'),
  args: ['web', 'power', 'kill', 'hang', '--alone', '--no-install', '--programs', meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-agent-commands']], priority: 4, timeout: 900, suite: ['slow'])
# Needs root. A real systemd as process 1 of a machine.
test('systemd-units', find_program('systemd_units.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-agent-commands'], built['troupe-metrics'], built['troupe-web']], priority: 5, timeout: 600, suite: ['slow'])
# The rules of an even split as a model; skipped where spin is missing.
test('even-split-model', find_program('model/check.py'), suite: ['slow'], priority: 4, timeout: 600)
# Needs root, loop devices, and Debian's sbd, which gives up where it is slowed down.
test('sbd-daemon', find_program('sbd_daemon.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe-fence-sbd']], priority: 6, timeout: 600, suite: ['slow'])
test('sbd-cluster', find_program('sbd_cluster.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-agent-commands'], built['troupe-fence-sbd']],
  is_parallel: false, timeout: 600, suite: ['slow'])
# Needs root and Debian's fence-agents. Without names of cases it has three more.
test('storage-cluster', find_program('storage_cluster.py'), args: [meson.project_build_root() / 'bin',
    'test_is_shut_out_until_it_boots', 'test_a_disk_that_has_forgotten_its_keys_proves_nothing'],
  depends: [built['troupe'], built['trouped'], built['troupe-agent-commands']], priority: 5, timeout: 600, suite: ['slow'])
# Needs root and /dev/fuse.
test('watchdogs', find_program('watchdogs.py'), args: [meson.project_build_root() / 'bin'],
  depends: [built['troupe'], built['trouped'], built['troupe-agent-commands']], priority: 5, timeout: 600, suite: ['slow'])

unit_tests += [['integration', files('executor/stage.cpp'), [sim_dep, supervisor_core_dep, conf_dep]]]
