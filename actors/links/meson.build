# The node's links to its peers: the actor around transport's switchboard.
actor_sources += files('links.cpp', 'member_certificate.cpp')
unit_tests += [['actors', files('links.test.cpp', 'member_certificate.test.cpp')]]
