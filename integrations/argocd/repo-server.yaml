# Adds the plugin sidecar to the argocd-repo-server Deployment. Set `image` to the image that you built with scripts/images,
# then apply this file with `kubectl patch`. Argo CD provides argocd-cmp-server through the var-files volume.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: argocd-repo-server
  namespace: argocd
spec:
  template:
    spec:
      containers:
        - name: pravegagen
          image: pravegagen:latest
          command: [/var/run/argocd/argocd-cmp-server]
          securityContext:
            runAsNonRoot: true
            runAsUser: 999
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
          volumeMounts:
            - {name: var-files, mountPath: /var/run/argocd}
            - {name: plugins, mountPath: /home/argocd/cmp-server/plugins}
            - {name: pravegagen-plugin, mountPath: /home/argocd/cmp-server/config}
            - {name: pravegagen-tmp, mountPath: /tmp}
      volumes:
        - name: pravegagen-plugin
          configMap: {name: pravegagen-plugin}
        - name: pravegagen-tmp
          emptyDir: {}
