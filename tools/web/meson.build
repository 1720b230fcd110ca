# troupe-web: the cluster in a browser. What it is told is pure; the page itself is part of the program.
page_files = files('page/index.html', 'page/page.css', 'page/icon.svg', 'page/main.js', 'page/parts.js', 'page/overview.js',
  'page/map.js', 'page/failover.js', 'page/subjects.js', 'page/machinery.js', 'page/timeline.js',
  'page/availability.js',
  'page/actions.js', 'page/connection.js', 'page/dialog.js', 'page/problems.js', 'page/freshness.js',
  'page/output.js', 'page/plan.js')
page_source = custom_target('page-of-troupe-web', output: 'page.cpp', input: page_files,
  command: [find_program('embed.py'), '@OUTPUT@', '@INPUT@'])

server_sources += files('facts.cpp', 'request.cpp', 'roles.cpp', 'told.cpp')
web_sources += files('feed.cpp', 'hub.cpp', 'main.cpp', 'role_watch.cpp', 'server.cpp')
server_sources += files('api_response.cpp', 'openapi.cpp', 'route_command.cpp', 'routes.cpp')
web_sources += files('api.cpp', 'command_runner.cpp', 'pending_results.cpp')
web_sources += [manual_sources, page_source]

unit_tests += [['tools', files('routes.test.cpp')]]
unit_tests += [['tools', files('request.test.cpp', 'roles.test.cpp', 'told.test.cpp')]]
