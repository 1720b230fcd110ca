"""docs/OPENSTACK.md on lab machines, for `tools/test-services openstack`."""
