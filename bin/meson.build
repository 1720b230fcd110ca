# build/bin: links the `programs` of the root meson.build.
built = {} # name -> executable, for tests that run them
installed = []
ready = get_option('built-programs')
sanitized = get_option('b_sanitize') != 'none' and meson.get_compiler('cpp').get_id() == 'gcc'
reports = meson.project_build_root() / 'sanitizer-reports'
if sanitized
  run_command('install', '-d', '-m', '1777', reports, check: true) # some tests run as other users
endif
# The programs need the C++ library of their compiler, which is newer than that of Debian. It is installed with them, and the
# build directory has it in the same place.
runtime_place = 'lib/troupe'
runtime_directory = (ready == '' ? meson.project_build_root() : ready / '..') / runtime_place
runtime = runtime_directory / 'libstdc++.so.6'
if ready == ''
  compilers_runtime = run_command(cxx.cmd_array(), '-print-file-name=libstdc++.so.6', check: true).stdout().strip()
  run_command('install', '-D', '-C', '-m', '644', compilers_runtime, runtime, check: true)
endif
install_data(runtime, install_dir: runtime_place)
foreach name, needed : programs
  if name not in program_places
    error('program_places in the root meson.build does not say where ' + name + ' is installed')
  endif
  sanitizer_dep = declare_dependency()
  if sanitized
    # Tests start these commands ten times a second. The checks for leaks and of global variables, and the relocations of a
    # position-independent program, would take four fifths of their time.
    more = name in ['troupe', 'troupe-agent-commands'] ? ':detect_leaks=0:report_globals=0' : ''
    # With g++'s shared runtimes, the undefined-behaviour sanitizer ignores log_path.
    sanitizer_dep = declare_dependency(link_args: ['-no-pie', '-static-libasan', '-static-libubsan'],
      link_whole: static_library(name + '-options', '../tests/sanitizer_options.cpp',
        cpp_args: '-DTROUPE_SANITIZER_OPTIONS="log_path=@0@/report:log_exe_name=1@1@"'.format(reports, more)))
  endif
  linked = []
  foreach library, dep : library_deps
    linked += library in needed ? [dep] : []
  endforeach
  search = ['$ORIGIN/..' / runtime_place]
  search += program_places[name] == own_folder ? ['$ORIGIN/../..' / runtime_place] : []
  program = executable(name, dependencies: [linked, sanitizer_dep], link_args: '-Wl,-rpath,' + ':'.join(search),
    link_with: name in programs_with_build_name ? [build_name_lib] : [],
    install: true, install_dir: program_places[name])
  built += {name: program}
  installed += program
endforeach
if ready != ''
  foreach name, place : program_places
    built += {name: find_program(ready / name)}
    install_data(ready / name, install_dir: place, install_mode: 'rwxr-xr-x')
  endforeach
endif

# The names under which agents call us. The daemon puts this folder first in their PATH.
agent_command_names = ['attrd_updater', 'cibadmin', 'crm_attribute', 'crm_master', 'crm_mon', 'crm_node', 'crm_resource', 'crm_simulate',
  'crm_failcount', 'crm_standby', 'crm_ticket', 'crm_verify',
  'crmadmin', 'drbd-fence-peer', 'drbd-unfence-peer', 'pacemakerd', 'stonith_admin']
run_command('mkdir', '-p', meson.current_build_dir() / 'agent-commands', check: true)
foreach name : agent_command_names
  run_command('ln', '-sfn', '../troupe-agent-commands', meson.current_build_dir() / 'agent-commands' / name, check: true)
  install_symlink(name, pointing_to: 'troupe-agent-commands', install_dir: own_folder)
endforeach
# Troupe's own agents look for their programs in the same directory.
foreach name : ['troupe-postgresql', 'troupe-run-command']
  run_command('ln', '-sfn', '..' / name, meson.current_build_dir() / 'agent-commands' / name, check: true)
endforeach
# The daemon looks for this program there too.
run_command('ln', '-sfn', meson.project_source_root() / 'agents/systemd/unit-gate',
  meson.current_build_dir() / 'agent-commands/unit-gate', check: true)
install_data('../agents/systemd/unit-gate', install_dir: own_folder, install_mode: 'rwxr-xr-x')
# Where the daemon was in the first release: units that were written by hand still name it.
if get_option('prefix') != '/usr'
  install_symlink('trouped', pointing_to: '../sbin/trouped', install_dir: get_option('bindir'))
endif

# systemd looks into lib/systemd/system below /usr and /usr/local.
unit_place = get_option('systemd')
foreach unit : ['trouped.service', 'troupe-gate.service', 'troupe-witness@.service', 'troupe-metrics.service',
  'troupe-web.service']
  configure_file(input: '../conf/systemd' / unit + '.in', output: unit,
    configuration: {'sbindir': get_option('prefix') / get_option('sbindir'), 'libexecdir': get_option('prefix') / own_folder},
    install: unit_place != 'no', install_dir: get_option('prefix') / unit_place)
endforeach
# Where node.toml looks for agents if it does not say: a folder of the OCF's, whatever the prefix is called.
install_data('../agents/resource.d/troupe/container', '../agents/resource.d/troupe/.container-command',
  '../agents/resource.d/troupe/dlm', '../agents/resource.d/troupe/galera-evict',
  '../agents/resource.d/troupe/command', '../agents/resource.d/troupe/nova-evacuate',
  '../agents/resource.d/troupe/mariadb', '../agents/resource.d/troupe/postgresql',
  '../agents/resource.d/troupe/redis',
  install_dir: get_option('prefix') / 'lib/ocf/resource.d/troupe',
  install_mode: 'rwxr-xr-x')
install_data('../agents/resource.d/troupe/.dlm/dlm_stonith',
  install_dir: get_option('prefix') / 'lib/ocf/resource.d/troupe/.dlm', install_mode: 'rwxr-xr-x')
install_subdir('../agents/resource.d/troupe/.nova-evacuate',
  install_dir: get_option('prefix') / 'lib/ocf/resource.d/troupe', exclude_directories: ['__pycache__'])
install_subdir('../agents/resource.d/troupe/.replication', install_dir: get_option('prefix') / 'lib/ocf/resource.d/troupe')
install_data('../agents/fence/fence_aws_tag', install_dir: get_option('sbindir'), install_mode: 'rwxr-xr-x')
if unit_place != 'no'
  install_data('../conf/systemd/sysusers.conf', rename: 'troupe.conf', install_dir: get_option('prefix') / 'lib/sysusers.d')
  # The low number lets an administrator's own drop-in override it.
  install_data('../conf/systemd/sbd-start-timeout.conf', rename: '10-troupe.conf',
    install_dir: get_option('prefix') / unit_place / 'sbd.service.d')
endif
commands = '../packaging/pacemaker_commands'
install_data(commands / 'pacemaker-command', install_dir: own_folder, install_mode: 'rwxr-xr-x')
install_data(commands / 'troupe-pacemaker-commands', install_dir: get_option('sbindir'), install_mode: 'rwxr-xr-x')
install_data(commands / 'troupe-pacemaker-commands.8', install_dir: get_option('mandir') / 'man8')
install_data('../conf/prometheus/troupe.rules.yml', install_dir: get_option('datadir') / 'troupe/prometheus')

subdir('manual')

# All that an installation has, and no test: `tools/build --programs`.
alias_target('programs', installed + manual)
