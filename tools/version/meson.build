# The name of the build. vcs_tag() runs at every build, and rewrites its output only if the name has changed.
build_name_source = vcs_tag(input: 'build_name.cpp.in', output: 'build_name.cpp',
  command: [meson.current_source_dir() / 'describe', meson.project_source_root(), meson.project_version()],
  fallback: meson.project_version() + ' (build unknown)')
# These programs are linked again after each commit. Keep the library out of the tests and the simulator.
programs_with_build_name = ['troupe', 'troupe-metrics', 'troupe-web', 'trouped']
build_name_lib = static_library('build_name', build_name_source, include_directories: root_inc,
  override_options: ['unity=off'])
