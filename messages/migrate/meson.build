# The frozen encodings of levels up to 8: see legacy.hpp.
legacy_schemas = []
legacy_generated = []
foreach s : ['command', 'config', 'genesis', 'state']
  legacy_schemas += 'legacy_' + s + '.capnp'
  legacy_generated += ['legacy_' + s + '.capnp.c++', 'legacy_' + s + '.capnp.h']
endforeach
legacy_code = custom_target('legacy_schemas', input: legacy_schemas, output: legacy_generated,
  command: [capnp, 'compile', '-o', capnpc_cpp.full_path() + ':@OUTDIR@', '--src-prefix=@CURRENT_SOURCE_DIR@', '@INPUT@'])
foreach generated : legacy_code.to_list()
  if generated.full_path().endswith('.h')
    schema_headers += generated
  endif
endforeach
schema_sources += legacy_code
schema_directories += include_directories('.', is_system: true)

codec_sources += files(
  'command_decode.cpp',
  'command_encode.cpp',
  'command_forms.cpp',
  'config_decode.cpp',
  'config_encode.cpp',
  'config_more.cpp',
  'genesis.cpp',
  'record_decode.cpp',
  'record_encode.cpp',
)
