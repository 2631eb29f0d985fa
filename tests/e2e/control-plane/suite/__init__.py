"""The checks of test_control_plane.py."""
