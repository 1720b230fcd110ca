# Join tokens and the protocol of `troupe join`.
transport_sources += files('api_token.cpp', 'client.cpp', 'gate.cpp', 'protocol.cpp', 'token.cpp')
unit_tests += [['transport', files('enrollment.test.cpp')]]
