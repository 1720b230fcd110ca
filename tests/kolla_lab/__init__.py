"""docs/recipes/kolla-ansible.md on lab machines. `tools/test-services kolla` runs it."""
