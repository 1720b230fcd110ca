# The frozen encodings of levels up to 8: see legacy.hpp.
legacy_schemas = []
legacy_generated = []
foreach s : ['command', 'config', 'genesis', 'state']
  legacy_schemas += 'legacy_' + s + '.capnp'
  legacy_generated += ['legacy_' + s + '.capnp.c++', 'legacy_' + s + '.capnp.h']
endforeach
legacy_code = custom_target('legacy_schemas', input: legacy_schemas, output: legacy_generated,
  command: [capnp, 'compile', '-o', capnpc_cpp.full_path() + ':@OUTDIR@', '--src-prefix=@CURRENT_SOURCE_DIR@', '@INPUT@'])
legacy_headers = []
foreach generated : legacy_code.to_list()
  if generated.full_path().endswith('.h')
    legacy_headers += generated
  endif
endforeach
legacy_schema_lib = static_library('legacy_schema', legacy_code, dependencies: capnp_dep, cpp_args: '-w',
  override_options: ['unity=off', 'warning_level=0'])

legacy_lib = static_library('legacy', legacy_headers,
  'command_decode.cpp',
  'command_encode.cpp',
  'command_forms.cpp',
  'config_decode.cpp',
  'config_encode.cpp',
  'config_more.cpp',
  'genesis.cpp',
  'record_decode.cpp',
  'record_encode.cpp',
  include_directories: [root_inc, include_directories('.', is_system: true)],
  dependencies: [command_values_dep, capnp_guard_dep])
legacy_dep = declare_dependency(link_with: [legacy_lib, legacy_schema_lib],
  dependencies: [command_values_dep, capnp_guard_dep])
