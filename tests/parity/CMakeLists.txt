# Operator mode against recordings of the operators' own code.
pravegagen_pytest(parity parity test_parity.py)
