"""docs/recipes/openstack.md on lab machines, for `tools/test-services openstack`."""
