# What the agents that are written in C++ share.
agent_call_sources += files('clock.cpp')
