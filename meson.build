# Troupe: a high-availability cluster resource manager.
# One meson.build a room; each declares its libraries (NAME_dep) and adds its tests to `unit_tests`.
project('troupe', 'cpp',
  version: '0.2.0',
  license: 'Apache-2.0',
  meson_version: '>=1.0',
  default_options: [
    'cpp_std=c++20', 'warning_level=2', 'werror=true',
    'optimization=s', 'debug=true', 'b_ndebug=false',
    'default_library=static',
    'unity=on', 'unity_size=40',
  ])

# name -> [sources, dependencies]; filled by tools/, linked in bin/
programs = {}
# Where `meson install` puts each of them.
own_folder = get_option('libexecdir') / 'troupe' # programs that only programs call
program_places = {
  'troupe': get_option('bindir'),
  'troupe-agent-commands': own_folder,
  'troupe-fence-sbd': own_folder,
  'troupe-metrics': get_option('sbindir'),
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
# Debian links what it ships so; its compiler makes position-independent programs by itself.
add_project_link_arguments('-Wl,-z,relro', '-Wl,-z,now', language: 'cpp')
# The daemon locks what it has read, and it reads its relocations: 0.7 MiB, unless they are packed.
add_project_link_arguments(cxx.get_supported_link_arguments('-Wl,-z,pack-relative-relocs'), language: 'cpp')
add_project_arguments(
  '-Wconversion', '-Wshadow', '-Wnon-virtual-dtor', '-Woverloaded-virtual', '-Wold-style-cast',
  '-D_GLIBCXX_ASSERTIONS', '-g1', language: 'cpp')
# Object files do not contain the path of the checkout, so ccache shares them between clones (see tools/build).
add_project_arguments('-ffile-prefix-map=' + meson.project_source_root() + '=.', language: 'cpp')
if cxx.get_id() == 'gcc'
  # g++ 12 reports these in its own string and optional when it inlines at -O2 (GCC bugs 105329, 80635 and kin).
  add_project_arguments('-Wno-restrict', '-Wno-stringop-overread', '-Wno-dangling-pointer',
    '-Wno-maybe-uninitialized', language: 'cpp')
  # It collects its garbage from 128 MB on, which is a twelfth of its time.
  add_project_arguments('--param=ggc-min-heapsize=1000000', language: 'cpp')
endif
if get_option('b_sanitize').contains('undefined')
  # CAF's type information sits in the uninstrumented Debian library, and it calls through a null
  # shared_ptr in one place that is harmless (caf/detail/init_fun_factory.hpp).
  add_project_arguments('-fno-sanitize=null,vptr', '-fno-sanitize-recover=undefined', language: 'cpp')
endif

# Most of the code runs seldom, and is optimized for size: that takes a third less to compile. Libraries that run all
# the time, or whose speed is measured (docs/FIGURES.md), ask for this.
for_speed = get_option('optimization') == 's' ? ['optimization=2'] : []
# Not at any price: x86's short instructions for copying are slow.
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
mnl_dep = dependency('libmnl', include_type: 'system')
ncurses_dep = dependency('ncursesw', include_type: 'system')
# For the simulator, a seventh of whose time glibc's malloc takes. The sanitizers bring an allocator of their own.
tcmalloc_dep = get_option('b_sanitize') == 'none' ? dependency('libtcmalloc_minimal') : declare_dependency()

# tl/expected.hpp (libexpected-dev) and doctest are headers in the default path: nothing to look up.

# A room's headers are included as <room>/<file>.hpp from the root of the tree.
root_inc = include_directories('.')

# [program, sources, dependencies], added by each directory. Entries with the same name become one program,
# test-NAME, because a program spends seconds on headers before it compiles its first test.
unit_tests = []

subdir('messages')
subdir('conf')
subdir('transport')
subdir('agents')
subdir('actors')
subdir('tools')
subdir('bin')
subdir('tests')

test_programs = {}
foreach entry : unit_tests
  before = test_programs.get(entry[0], [[], []])
  test_programs += {entry[0]: [before[0] + entry[1], before[1] + entry[2]]}
endforeach

# The libraries under test are optimized as shipped. The tests are built for short compile times: no optimization, no
# try block per check (an exception ends its test case), and line numbers only in a sanitized build.
with_lines = get_option('b_sanitize') != 'none'
# These run long simulations. The linker takes each inline function from the test's object file, also for the libraries,
# so at -O0 they would lose more time running than they save compiling.
long_running = ['consensus', 'detector', 'sim', 'supervisor']
foreach name, t : test_programs
  test(name,
    executable('test-' + name, t[0], dependencies: [t[1], test_main_dep], include_directories: root_inc,
      cpp_args: ['-DDOCTEST_CONFIG_SUPER_FAST_ASSERTS'] + (with_lines ? [] : ['-g0']),
      link_args: with_lines ? [] : ['-Wl,--strip-debug'],
      override_options: [name in long_running ? 'optimization=1' : 'optimization=0']),
    timeout: 900)
endforeach
