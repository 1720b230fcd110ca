# troupe-web: the cluster in a browser. What it is told is pure; the page itself is part of the program.
page_files = files('page/index.html', 'page/page.css', 'page/icon.svg', 'page/main.js', 'page/parts.js', 'page/overview.js',
  'page/map.js', 'page/failover.js', 'page/subjects.js', 'page/machinery.js', 'page/timeline.js')
page_source = custom_target('page-of-troupe-web', output: 'page.cpp', input: page_files,
  command: [find_program('embed.py'), '@OUTPUT@', '@INPUT@'])

web_lib = static_library('web', 'facts.cpp', 'request.cpp', 'roles.cpp', 'told.cpp',
  include_directories: root_inc, dependencies: screens_dep)
web_dep = declare_dependency(link_with: web_lib, include_directories: root_inc, dependencies: screens_dep)

programs += {'troupe-web': [[files('feed.cpp', 'hub.cpp', 'main.cpp', 'role_watch.cpp', 'server.cpp',
  '../client/conversation.cpp'), page_source, manual_sources],
  [web_dep, conf_dep, console_codec_dep, env_posix_dep, civetweb_dep, cli11_dep]]}

unit_tests += [['tools', files('request.test.cpp', 'roles.test.cpp', 'told.test.cpp'), [web_dep]]]
