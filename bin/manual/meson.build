# Manual pages and completion. The programs write them from the tables by which they read their own command lines.
share = get_option('datadir')
manual = []
foreach page : [
  # what, program, its arguments, where it goes
  ['troupe.1', 'troupe', ['manual'], get_option('mandir') / 'man1'],
  ['cluster.toml.5', 'troupe', ['schema', '--format', 'man'], get_option('mandir') / 'man5'],
  ['cluster.schema.json', 'troupe', ['schema'], share / 'troupe'],
  ['trouped.8', 'trouped', ['--manual'], get_option('mandir') / 'man8'],
  ['troupe-metrics.8', 'troupe-metrics', ['--manual'], get_option('mandir') / 'man8'],
  ['troupe-web.8', 'troupe-web', ['--manual'], get_option('mandir') / 'man8'],
  ['troupe.bash', 'troupe', ['completion', 'bash'], share / 'bash-completion/completions'],
  ['_troupe', 'troupe', ['completion', 'zsh'], share / 'zsh/site-functions'],
  ['troupe.fish', 'troupe', ['completion', 'fish'], share / 'fish/vendor_completions.d'],
]
  manual += custom_target(page[0], output: page[0], command: [built[page[1]]] + page[2], capture: true,
    install: true, install_dir: page[3])
endforeach
# node.toml(5) is the commented example.
manual += custom_target('node.toml.5', input: '../../conf/examples/node.toml', output: 'node.toml.5',
  command: [find_program('file_page.py'), '@INPUT@', meson.project_version()], capture: true,
  install: true, install_dir: get_option('mandir') / 'man5')
