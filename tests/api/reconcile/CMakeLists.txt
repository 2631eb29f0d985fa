# The actions `next` and `reconcile` on a cluster in memory. The lane control-plane runs them on a real control plane.
pravegagen_internal_program(call_driver driver.cc)
pravegagen_pytest(reconcile capi test_reconcile.py SAMPLED)
pravegagen_pytest(drift capi test_drift.py SAMPLED)
pravegagen_pytest(isolation capi test_isolation.py)
pravegagen_pytest(serving capi test_serving.py)
pravegagen_pytest(watched-inputs capi test_watched_inputs.py SAMPLED)
