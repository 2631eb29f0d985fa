# The first seeds, and the directed scenarios. The lane simulation-seeds runs more seeds.
pravegagen_pytest(simulation property test_seeds.py SAMPLED)
pravegagen_pytest(executors cli test_executors.py SAMPLED)
pravegagen_pytest(server-checks cli test_server_checks.py SAMPLED)
pravegagen_pytest(two-executors cli test_two_executors.py SAMPLED)
pravegagen_pytest(lost-replies cli test_lost_replies.py SAMPLED)
pravegagen_pytest(script-options cli test_script_options.py)
pravegagen_pytest(ownership cli test_ownership.py SAMPLED)
pravegagen_pytest(retained-volumes cli test_retained_volumes.py SAMPLED)
