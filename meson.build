# Troupe: a high-availability cluster resource manager.
# Each directory appends its files to NAME_sources, for a library of the table below, and its tests to `unit_tests`.
project('troupe', 'cpp',
  version: '0.5.0',
  license: 'Apache-2.0',
  meson_version: '>=1.0',
  default_options: [
    'warning_level=2',
    'optimization=s', 'debug=true', 'b_ndebug=false',
    'default_library=static',
    'unity=on', 'unity_size=200',
  ])

# name -> its libraries; set below, linked in bin/
programs = {}
# Where `meson install` puts each of them.
own_folder = get_option('libexecdir') / 'troupe' # programs that only programs call
program_places = {
  'troupe': get_option('bindir'),
  'troupe-agent-commands': own_folder,
  'troupe-fence-sbd': own_folder,
  'troupe-metrics': get_option('sbindir'),
  'troupe-postgresql': own_folder,
  'troupe-run-command': own_folder,
  'troupe-sim': get_option('bindir'),
  'troupe-simulate': get_option('bindir'),
  'troupe-web': get_option('sbindir'),
  'trouped': get_option('sbindir'),
}
# Packages are made of the programs that were tested, so that nothing is compiled twice.
if get_option('built-programs') != ''
  subdir('bin')
  subdir_done()
endif

cxx = meson.get_compiler('cpp')
if not cxx.compiles('#include <version>\n#if _GLIBCXX_RELEASE < 16\n#error\n#endif', name: 'libstdc++ is from GCC 16 or later')
  error('Troupe needs GCC 16 or later. Put its g++ first in PATH, or name it in CXX, and build again.')
endif
# Meson 1.0 does not accept c++23 for cpp_std.
add_project_arguments('-std=c++23', language: 'cpp')
# Debian links what it ships so; its compiler makes position-independent programs by itself.
add_project_link_arguments('-Wl,-z,relro', '-Wl,-z,now', '-Wl,--build-id', language: 'cpp')
# The daemon locks what it has read, and it reads its relocations: 0.7 MiB, unless they are packed.
add_project_link_arguments(cxx.get_supported_link_arguments('-Wl,-z,pack-relative-relocs'), language: 'cpp')
add_project_arguments(
  '-Wconversion', '-Wnon-virtual-dtor', '-Woverloaded-virtual', '-Wold-style-cast',
  '-D_GLIBCXX_ASSERTIONS', '-DTROUPE_VERSION="' + meson.project_version() + '"', '-g1', language: 'cpp')
# Object files do not contain the path of the checkout, so ccache shares them between clones (see tools/build).
add_project_arguments('-ffile-prefix-map=' + meson.project_source_root() + '=.', language: 'cpp')
if cxx.get_id() == 'gcc'
  # Clang's version of this warning also reports the file-local names of other files in the same unit.
  add_project_arguments('-Wshadow', language: 'cpp')
  # g++ reports this in its own optional and variant when it inlines them (GCC bug 80635).
  add_project_arguments('-Wno-maybe-uninitialized', language: 'cpp')
  # It collects its garbage from 128 MB on, which is a twelfth of its time.
  add_project_arguments('--param=ggc-min-heapsize=1000000', language: 'cpp')
endif
if get_option('b_sanitize').contains('undefined')
  # CAF's type information sits in the uninstrumented Debian library, and it calls through a null
  # shared_ptr in one place that is harmless (caf/detail/init_fun_factory.hpp).
  add_project_arguments('-fno-sanitize=null,vptr', '-fno-sanitize-recover=undefined', language: 'cpp')
endif

# Programs link whole libraries, and keep only the functions that they use.
add_project_arguments('-ffunction-sections', '-fdata-sections', language: 'cpp')
add_project_link_arguments('-Wl,--gc-sections', language: 'cpp')
# At -Os, g++ would copy memory with x86's short but slow string instructions.
add_project_arguments(cxx.get_supported_arguments('-mstringop-strategy=libcall'), language: 'cpp')

# Meson compiles static libraries with -fPIC, under which g++ inlines no function with external linkage. All symbols are
# bound at start (-z now), so calls into shared libraries need no PLT stub.
add_project_arguments(cxx.get_supported_arguments('-fno-semantic-interposition', '-fno-plt'), language: 'cpp')

if get_option('fuzz')
  add_project_arguments('-fsanitize=fuzzer-no-link', language: 'cpp')
endif

# --- what we use from Debian (tools/dev/packages names the packages) ---
threads_dep = dependency('threads')
caf_dep = declare_dependency(dependencies: [
  cxx.find_library('caf_core', has_headers: ['caf/all.hpp']), threads_dep])
if not cxx.compiles('#include <caf/config.hpp>\n#if CAF_VERSION != 1706\n#error\n#endif',
    name: 'CAF is 0.17.6')
  error('Troupe is written against CAF 0.17.6 (libcaf-dev of Debian 12)')
endif
capnp_dep = dependency('capnp', version: '>=0.9.2', include_type: 'system')
if capnp_dep.version().version_compare('<1.0')
  add_project_arguments('-include', meson.project_source_root() / 'messages/kj_equality.hpp', language: 'cpp')
endif
sodium_dep = dependency('libsodium', version: '>=1.0.18', include_type: 'system')
toml_dep = dependency('tomlplusplus', include_type: 'system')
uv_dep = dependency('libuv', version: '>=1.44', include_type: 'system')
fmt_dep = dependency('fmt', include_type: 'system')
pugixml_dep = dependency('pugixml', include_type: 'system')
json_dep = dependency('nlohmann_json', include_type: 'system')
cli11_dep = dependency('CLI11', include_type: 'system')
prometheus_dep = [dependency('prometheus-cpp-core', include_type: 'system'),
  dependency('prometheus-cpp-pull', include_type: 'system')]
civetweb_dep = cxx.find_library('civetweb', has_headers: ['civetweb.h'])
nettle_dep = dependency('nettle', include_type: 'system')
curl_dep = dependency('libcurl', include_type: 'system').partial_dependency(compile_args: true) # loaded at run time
mnl_dep = dependency('libmnl', include_type: 'system')
ncurses_dep = dependency('ncursesw', include_type: 'system')
# For the simulator, a seventh of whose time glibc's malloc takes. The sanitizers bring an allocator of their own.
tcmalloc_dep = get_option('b_sanitize') == 'none' ? dependency('libtcmalloc_minimal') : declare_dependency()

# doctest is a header in the default path: nothing to look up.

# A room's headers are included as <room>/<file>.hpp from the root of the tree.
root_inc = include_directories('.')

# Each library is one translation unit, because a unit spends 5 to 15 s on headers before it compiles its first line. Files
# that use the same headers share a library. tests/source_rules.py checks the layers; libraries may call each other.
#
# Programs link their libraries in this order. The linker keeps the first copy of each inline function, so the faster
# libraries must come first.
libraries = {
  # name: [optimization, external dependencies]
  # -O2: runs for each packet, or computes placements.
  'types': ['2', [sodium_dep, fmt_dep, threads_dep]],
  'transport': ['2'],
  'consensus': ['2'],
  'engine': ['2'],
  'planning': ['2'],
  'pacemaker': ['2', [pugixml_dep, nettle_dep, json_dep]],
  'sim_core': ['2'],
  # -O1, which compiles a third faster: large, and runs for each log entry, but has no hot loop.
  'log_codec': ['1'],
  'kernel': ['1'],
  'actor': ['1', [caf_dep]],
  'sim': ['1', [caf_dep]],
  'sim_judges': ['1', [caf_dep]],
  # -Os: the rest of the daemon's regular work.
  'schema': ['s', [capnp_dep]],
  'values': ['s'],
  'conf': ['s', [toml_dep, json_dep]],
  'loop': ['s', [uv_dep]],
  'host': ['s', [uv_dep, mnl_dep, curl_dep]],
  'sbd': ['s'],
  'agents': ['s', [pugixml_dep, json_dep]],
  'env': ['s'],
  'core': ['s'],
  # -Og, which compiles fastest: runs once for each request of an operator.
  'codec': ['g'],
  'status': ['g'], # names the kinds of findings
  'operation': ['g'], # names the causes of operations
  'console': ['g', [caf_dep]], # actors that answer operators or name findings
  'daemon': ['g', [caf_dep, cli11_dep]],
  'import': ['g', [json_dep]],
  'client': ['g', [json_dep]],
  'curses': ['g', [ncurses_dep]], # alone, because curses.h defines common words as macros
  'command_core': ['g', [json_dep, pugixml_dep]],
  'command': ['g', [json_dep, cli11_dep]],
  'operation_command': ['g', [json_dep, cli11_dep]],
  'agent_command': ['g', [pugixml_dep]],
  'agent_commands_main': ['g'],
  'fence_sbd': ['g'],
  'agent_call': ['s'],
  'run_command': ['s'],
  'postgresql_core': ['g'],
  'postgresql': ['g', [json_dep, dependency('dl')]],
  'server': ['g', [json_dep]],
  'metrics': ['g', [cli11_dep, prometheus_dep]],
  'web': ['g', [cli11_dep, civetweb_dep]],
  'simulate_main': ['g', [cli11_dep]],
  'sim_command': ['g', [toml_dep, json_dep]],
  'sim_main': ['g', [cli11_dep, tcmalloc_dep]],
}
config_libraries = ['types', 'values', 'conf']
import_libraries = config_libraries + ['agents', 'engine', 'pacemaker', 'import']
core_libraries = config_libraries + ['schema', 'codec', 'log_codec', 'transport', 'sbd', 'agents', 'env', 'consensus',
  'kernel', 'engine', 'planning', 'core', 'status', 'operation']
actor_libraries = core_libraries + ['loop', 'actor', 'console']
client_libraries = core_libraries + ['client']
sim_libraries = actor_libraries + ['client', 'sim_core', 'sim', 'sim_judges', 'sim_command']

programs = {
  'troupe': client_libraries + import_libraries + ['loop', 'curses', 'command_core', 'command', 'operation_command'],
  'troupe-agent-commands': client_libraries + import_libraries + ['agent_command', 'agent_commands_main'],
  'troupe-fence-sbd': ['types', 'sbd', 'fence_sbd'],
  'troupe-metrics': client_libraries + ['server', 'metrics'],
  'troupe-postgresql': ['types', 'agent_call', 'postgresql_core', 'postgresql'],
  'troupe-run-command': config_libraries + ['loop', 'host', 'agents', 'agent_call', 'run_command'],
  'troupe-sim': sim_libraries + ['sim_main'],
  'troupe-simulate': import_libraries + ['simulate_main'],
  'troupe-web': client_libraries + ['server', 'web'],
  'trouped': actor_libraries + ['host', 'daemon'],
}

foreach name, _ : libraries
  set_variable(name + '_sources', [])
endforeach
unit_tests = [] # [NAME, sources], for a program test-NAME of tests/meson.build

subdir('messages')
subdir('conf')
subdir('transport')
subdir('agents')
subdir('actors')
subdir('tools')

schema_dep = declare_dependency(sources: schema_headers, include_directories: schema_directories)
library_deps = {}
foreach name, row : libraries
  # Any other -Doptimization applies to all libraries.
  options = get_option('optimization') == 's' ? ['optimization=' + row[0]] : []
  archive = static_library(name, get_variable(name + '_sources'), include_directories: root_inc,
    dependencies: [row.get(1, []), schema_dep, capnp_dep, fmt_dep, sodium_dep],
    cpp_args: name == 'schema' ? ['-w'] : [], override_options: options)
  library_deps += {name: declare_dependency(link_whole: archive, dependencies: row.get(1, []))}
endforeach

subdir('bin')
subdir('tests')
