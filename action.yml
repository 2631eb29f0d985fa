# A GitHub Action that validates and renders Pravega custom resources. Diagnostics appear as annotations on the pull request.
name: pravegagen
description: Validate Pravega, BookKeeper and ZooKeeper custom resources, and render them to Kubernetes manifests
inputs:
  files:
    description: Files and directories that contain the custom resources, separated by spaces or line breaks
    default: ''
  fleet:
    description: A directory of many deployments, each of which is validated separately. Use it instead of files
    default: ''
  base:
    description: The commit, branch or tag to compare the input and the rendered manifests with. On a pull request, the default is its target branch. For a fleet, the plan for each changed deployment is added to the job summary
    default: ''
  output:
    description: The directory to write the rendered manifests to. If the repository contains it, the action first compares the input with those manifests. If unset, the action only validates
    default: ''
  options:
    description: Additional pravegagen flags, such as --for=flux
    default: ''
  package:
    description: Path to a Debian package of pravegagen to install. If unset, the action uses pravegagen from the PATH or builds it from source
    default: ''
runs:
  using: composite
  steps:
    - shell: bash
      env:
        FILES: ${{ inputs.files }}
        FLEET: ${{ inputs.fleet }}
        BASE: ${{ inputs.base }}
        OUTPUT: ${{ inputs.output }}
        OPTIONS: ${{ inputs.options }}
        PACKAGE: ${{ inputs.package }}
      run: '"$GITHUB_ACTION_PATH/integrations/github/run"'
