# `apply` and `teardown --apply` against the in-memory cluster: confirmation, failures, signals and the progress display.
pravegagen_pytest(apply cli test_apply.py)
