# Renders a fleet in eight shards, one per pod of an Indexed Job. A second Job then moves the results into place.
# Requires two PersistentVolumeClaims: `specs` (ReadOnlyMany) for the input and `manifests` (ReadWriteMany) for the output.
#
#   kubectl delete -f fleet-job.yaml --ignore-not-found       # delete the previous Jobs, because a completed Job does not run again
#   kubectl apply -f fleet-job.yaml -l step=prepare
#   kubectl wait --for=condition=complete --timeout=10m job/fleet-prepare
#   kubectl apply -f fleet-job.yaml -l step=finish
#   kubectl wait --for=condition=complete --timeout=10m job/fleet-finish
apiVersion: batch/v1
kind: Job
metadata:
  name: fleet-prepare
  labels: {step: prepare}
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  template:
    spec:
      restartPolicy: OnFailure
      containers:
      - name: pravegagen
        image: registry.example.com/pravegagen:0.4.0
        # The shard index comes from JOB_COMPLETION_INDEX, which Kubernetes sets for each pod.
        command: [pravegagen, render, --fleet=/specs, --out=/manifests, --shard=8, --jobs=2]
        resources: {requests: {cpu: "2", memory: 128Mi}, limits: {memory: 512Mi}}
        volumeMounts:
        - {name: specs, mountPath: /specs, readOnly: true}
        - {name: manifests, mountPath: /manifests}
      volumes:
      - {name: specs, persistentVolumeClaim: {claimName: specs, readOnly: true}}
      - {name: manifests, persistentVolumeClaim: {claimName: manifests}}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: fleet-finish
  labels: {step: finish}
spec:
  # Do not retry, because an invalid input would fail again. The pod's log shows the errors.
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: pravegagen
        image: registry.example.com/pravegagen:0.4.0
        command: [pravegagen, render, --fleet=/specs, --out=/manifests, --jobs=2]
        resources: {requests: {cpu: "2", memory: 128Mi}, limits: {memory: 512Mi}}
        volumeMounts:
        - {name: specs, mountPath: /specs, readOnly: true}
        - {name: manifests, mountPath: /manifests}
      volumes:
      - {name: specs, persistentVolumeClaim: {claimName: specs, readOnly: true}}
      - {name: manifests, persistentVolumeClaim: {claimName: manifests}}
