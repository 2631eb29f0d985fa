# The Argo CD Config Management Plugin. It renders every Application whose source directory contains a pravegagen.yaml (a RenderConfig).
# That file is required even if the Application selects the plugin by name.
apiVersion: argoproj.io/v1alpha1
kind: ConfigManagementPlugin
metadata:
  name: pravegagen
spec:
  discover:
    fileName: ./pravegagen.yaml
  generate:
    command: [pravegagen, render, --argocd, .]
  parameters:
    static:
      - name: environment
        title: Environment
        tooltip: The name of an environment of the RenderMatrix in the directory
      - name: mode
        title: Mode
        tooltip: Use hardened (the default) for secure, production-ready manifests, or operator for the same objects as the upstream operators
      - name: hookImage
        title: Hook image
        tooltip: The image of this plugin. If it is set, a hook carries out each commit with pravegagen apply
    dynamic:
      command: [pravegagen, parameters, .]
