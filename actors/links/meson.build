# The node's links to its peers: the actor around transport's switchboard.
actor_sources += files('links.cpp')
actor_tests += files('links.test.cpp')
