# A post-renderer plugin for Helm 4: `helm install --post-renderer pravegagen`. The pravegagen binary must be on the PATH.
apiVersion: v1
type: postrenderer/v1
name: pravegagen
version: 0.4.0
runtime: subprocess
runtimeConfig:
  platformCommand:
    - command: pravegagen
      args: [fn, --for=helm]
