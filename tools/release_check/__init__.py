"""The parts of tools/release-check."""
