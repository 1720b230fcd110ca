"""Live migration with libvirt, for real: the parts of tools/test-migration."""
