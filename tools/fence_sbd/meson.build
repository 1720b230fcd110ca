# The fence agent that belongs to us: agents/fence/protocol.cpp looks for it beside the program that calls it.
fence_sbd_sources += files('disks.cpp', 'errand.cpp', 'main.cpp', 'watchdog.cpp')
