# The command by its users' eyes: exit code, standard output, standard error and files, one case a file.
pravegagen_pytest(cli cli test_command_line.py)
# The scripts of the bookie Jobs against recorded output of `bookkeeper shell`.
pravegagen_pytest(bookie-jobs cli jobs SAMPLED)
# No output but a Secret contains a secret value, and each pod reads only the keys that it needs.
pravegagen_pytest(secrets cli secrets)
pravegagen_pytest(secret-keys cli graph/test_secret_keys.py)
# The edges of the object graph, and overlays that break them.
pravegagen_pytest(edges cli graph/test_edges.py)
# The checks of the final graph and of conflicts, by every route.
pravegagen_pytest(final-graph cli graph/test_final_graph.py)
pravegagen_pytest(conflicts cli graph/test_conflicts.py)
pravegagen_pytest(external-access cli graph/test_external_access.py)
# The generated CA, the values of --accept, the files of `init`, and damaged replies and files.
pravegagen_pytest(generated-ca cli graph/test_generated_ca.py)
pravegagen_pytest(acceptances cli graph/test_acceptances.py)
pravegagen_pytest(starter-files cli graph/test_starter_files.py)
pravegagen_pytest(odd-replies cli graph/test_odd_replies.py)
# The pod for the admin CLI, and what applications need to connect.
pravegagen_pytest(admin-pod cli graph/test_admin_pod.py)
pravegagen_pytest(missing-agent cli graph/test_agent.py)
pravegagen_pytest(users cli graph/test_users.py)
pravegagen_pytest(client-access cli graph/test_client_access.py)
# The pods that are copies of a server's pod, and assumptions about Kubernetes, curl and the AWS SDK.
# The default NetworkPolicies, and the rules for service meshes.
pravegagen_pytest(default-policies cli graph/test_default_policies.py)
pravegagen_pytest(copied-pods cli graph/test_copied_pods.py)
pravegagen_pytest(other-systems cli graph/test_other_systems.py)
# The pod and the lifetime of the Job that applies spec.scopes.
pravegagen_pytest(streams-job cli graph/test_streams_job.py)
pravegagen_pytest(leftover-jobs cli graph/test_leftover_jobs.py)
# Kubernetes' limits for objects and arguments.
pravegagen_pytest(object-sizes cli graph/test_object_sizes.py)
# An independent checker examines every pair of features.
pravegagen_pytest(combinations cli graph/test_combinations.py::test_pair)
pravegagen_pytest(graph-checker cli graph/test_combinations.py::test_checker_finds_each_mutation)
# Another spelling of a deployment changes no verdict.
pravegagen_pytest(spellings cli graph/test_spellings.py SAMPLED)
# No comment of an embedded script reaches a manifest.
pravegagen_pytest(script-comments cli test_script_comments.py)
# --old accepts previously rendered manifests.
pravegagen_pytest(previous-manifests cli test_previous_manifests.py)
# The GitHub action compares a pull request with its target branch.
pravegagen_pytest(github-action cli test_github_action.py)
# A waiver applies in every command.
pravegagen_pytest(waivers cli test_waivers.py)
