# The node's links to its peers: the actor around transport's switchboard.
actor_sources += files('links.cpp', 'member_certificate.cpp')
actor_tests += files('links.test.cpp', 'member_certificate.test.cpp')
