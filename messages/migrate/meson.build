# The decoders of the encodings of levels up to 8: see level_8.hpp.
level_8_schemas = []
level_8_generated = []
foreach s : ['command', 'config', 'state']
  level_8_schemas += 'level_8_' + s + '.capnp'
  level_8_generated += ['level_8_' + s + '.capnp.c++', 'level_8_' + s + '.capnp.h']
endforeach
level_8_code = custom_target('level_8_schemas', input: level_8_schemas, output: level_8_generated,
  command: [capnp, 'compile', '-o', capnpc_cpp.full_path() + ':@OUTDIR@', '--src-prefix=@CURRENT_SOURCE_DIR@', '@INPUT@'])
foreach generated : level_8_code.to_list()
  if generated.full_path().endswith('.h')
    schema_headers += generated
  endif
endforeach
schema_sources += level_8_code
schema_directories += include_directories('.', is_system: true)

codec_sources += files(
  'command_decode.cpp',
  'config_decode.cpp',
  'config_more.cpp',
  'record_decode.cpp',
)
