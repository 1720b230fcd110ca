"""Real services on the lab's machines, for tools/test-services: what each needs, and what its clients see."""
