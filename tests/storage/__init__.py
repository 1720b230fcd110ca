"""Storage tests on emulated machines with real kernels. tools/test-storage runs them."""
