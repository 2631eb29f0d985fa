# The command by its users' eyes: exit code, standard output, standard error and files, one case a file.
pravegagen_pytest(cli cli test_command_line.py)
# The scripts of the bookie Jobs against recorded output of `bookkeeper shell`.
pravegagen_pytest(bookie-jobs cli jobs SAMPLED)
# No report contains the value of a secret property.
pravegagen_pytest(secrets cli secrets)
# The edges of the object graph, and overlays that break them.
pravegagen_pytest(edges cli test_edges.py)
