# What the fake kubelets do (KWOK stages). Annotations on a Pod steer it:
#   plane/ready: "false"     runs, but its Ready condition is False (may be
#                              set and removed on a live Pod)
#   plane/run-for: 5s        Job Pods only: how long before they finish (1s)
#   plane/exit-code: "1"     Job Pods only: how they finish (0)
#   plane/stop-after: 20s    how long the Pod stays Terminating (0s)
# A new Pod's Ready condition is backdated, so that rollouts do not wait for
# minReadySeconds. The tests on real nodes do wait for it.
# Nodes are Ready while they have the label plane/kubelet=fake: without it
# nobody renews their Lease, and the node controller gives them up for dead.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: node-ready
spec:
  resourceRef: {apiGroup: v1, kind: Node}
  selector:
    matchExpressions:
    - {key: '.status.conditions.[] | select(.type == "Ready") | .status', operator: NotIn, values: ["True"]}
  next:
    statusTemplate: |
      {{ $now := Now | Quote }}
      conditions:
      - {type: Ready, status: "True", reason: FakeKubelet, message: renews its lease, lastHeartbeatTime: {{ $now }}, lastTransitionTime: {{ $now }}}
      {{ range list "MemoryPressure" "DiskPressure" "PIDPressure" "NetworkUnavailable" }}
      - {type: {{ . }}, status: "False", reason: FakeKubelet, message: none, lastHeartbeatTime: {{ $now }}, lastTransitionTime: {{ $now }}}
      {{ end }}
      nodeInfo:
        architecture: amd64
        operatingSystem: linux
        osImage: none (fake node)
        kernelVersion: fake
        containerRuntimeVersion: fake://1
        kubeletVersion: {{ index .metadata.annotations "plane/version" | Quote }}
        kubeProxyVersion: ""
        bootID: ""
        machineID: ""
        systemUUID: ""
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-run
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.podIP, operator: DoesNotExist}
  next:
    statusTemplate: |
      {{ $now := Now | Quote }}
      {{ $ready := ne (index (.metadata.annotations | default dict) "plane/ready" | toString) "false" }}
      {{ $flag := ternary "True" "False" $ready | Quote }}
      phase: Running
      startTime: {{ $now }}
      {{ $host := NodeIPWith .spec.nodeName | Quote }}
      {{ $pod := PodIPWith .spec.nodeName (or .spec.hostNetwork false) (or .metadata.uid "") (or .metadata.name "") (or .metadata.namespace "") | Quote }}
      hostIP: {{ $host }}
      hostIPs: [{ip: {{ $host }}}]
      podIP: {{ $pod }}
      podIPs: [{ip: {{ $pod }}}]
      conditions:
      - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: {{ $now }}}
      - {type: Initialized, status: "True", lastTransitionTime: {{ $now }}}
      - {type: ContainersReady, status: {{ $flag }}, lastTransitionTime: {{ $now }}}
      - {type: Ready, status: {{ $flag }}, lastTransitionTime: "2020-01-01T00:00:00Z"}
      {{ range .spec.readinessGates }}
      - {type: {{ .conditionType | Quote }}, status: "True", lastTransitionTime: {{ $now }}}
      {{ end }}
      containerStatuses:
      {{ range .spec.containers }}
      - name: {{ .name | Quote }}
        image: {{ .image | Quote }}
        imageID: ""
        restartCount: 0
        started: true
        ready: {{ $ready }}
        state: {running: {startedAt: {{ $now }}}}
      {{ end }}
      {{ with .spec.initContainers }}
      initContainerStatuses:
      {{ range . }}
      - name: {{ .name | Quote }}
        image: {{ .image | Quote }}
        imageID: ""
        restartCount: 0
        ready: true
        {{ if eq (.restartPolicy | toString) "Always" }}
        started: true
        state: {running: {startedAt: {{ $now }}}}
        {{ else }}
        started: false
        state: {terminated: {exitCode: 0, reason: Completed, startedAt: {{ $now }}, finishedAt: {{ $now }}}}
        {{ end }}
      {{ end }}
      {{ end }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-turn-unready
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchAnnotations: {plane/ready: "false"}
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Running]}
    - {key: '.status.conditions.[] | select(.type == "Ready") | .status', operator: In, values: ["True"]}
  next:
    statusTemplate: |
      {{ $now := Now | Quote }}
      conditions:
      - {type: ContainersReady, status: "False", reason: ContainersNotReady, lastTransitionTime: {{ $now }}}
      - {type: Ready, status: "False", reason: ContainersNotReady, lastTransitionTime: {{ $now }}}
      containerStatuses:
      {{ range .status.containerStatuses }}
      - {name: {{ .name | Quote }}, image: {{ .image | Quote }}, imageID: "", restartCount: 0, started: true, ready: false, state: {running: {startedAt: {{ $now }}}}}
      {{ end }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-turn-ready
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: '.metadata.annotations["plane/ready"]', operator: NotIn, values: ["false"]}
    - {key: .status.phase, operator: In, values: [Running]}
    - {key: '.status.conditions.[] | select(.type == "Ready") | .status', operator: In, values: ["False"]}
  next:
    statusTemplate: |
      {{ $now := Now | Quote }}
      conditions:
      - {type: ContainersReady, status: "True", reason: null, lastTransitionTime: {{ $now }}}
      - {type: Ready, status: "True", reason: null, lastTransitionTime: {{ $now }}}
      containerStatuses:
      {{ range .status.containerStatuses }}
      - {name: {{ .name | Quote }}, image: {{ .image | Quote }}, imageID: "", restartCount: 0, started: true, ready: true, state: {running: {startedAt: {{ $now }}}}}
      {{ end }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-finish
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Running]}
    - {key: .spec.restartPolicy, operator: In, values: [Never, OnFailure]}  # Pods of Jobs, and test hooks of Helm.
    - {key: '.metadata.labels["app.kubernetes.io/name"]', operator: NotIn, values: [pravegagen-hook]}  # ../gitops runs these.
  delay:
    durationMilliseconds: 1000
    durationFrom: {expressionFrom: '.metadata.annotations["plane/run-for"]'}
  next:
    statusTemplate: |
      {{ $now := Now | Quote }}
      {{ $code := index (.metadata.annotations | default dict) "plane/exit-code" | default "0" | toString }}
      {{ $ok := eq $code "0" }}
      phase: {{ ternary "Succeeded" "Failed" $ok }}
      conditions:
      - {type: ContainersReady, status: "False", reason: PodCompleted, lastTransitionTime: {{ $now }}}
      - {type: Ready, status: "False", reason: PodCompleted, lastTransitionTime: {{ $now }}}
      containerStatuses:
      {{ range .status.containerStatuses }}
      - name: {{ .name | Quote }}
        image: {{ .image | Quote }}
        imageID: ""
        restartCount: 0
        started: false
        ready: false
        state: {running: null, terminated: {exitCode: {{ $code }}, reason: {{ ternary "Completed" "Error" $ok }}, startedAt: {{ $now }}, finishedAt: {{ $now }}}}
      {{ end }}
---
# Finalizers are left alone: whoever set one must take it off, as on a real node.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-stop
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: Exists}
  delay:
    durationMilliseconds: 0
    durationFrom: {expressionFrom: '.metadata.annotations["plane/stop-after"]'}
  next:
    delete: true
---
# Stand-in for a cloud's load balancer: an address made from the cluster IP.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: service-load-balancer
spec:
  resourceRef: {apiGroup: v1, kind: Service}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .spec.type, operator: In, values: [LoadBalancer]}
    - {key: .spec.loadBalancerClass, operator: DoesNotExist}
    - {key: '.status.loadBalancer.ingress.[].ip', operator: DoesNotExist}
  delay: {durationMilliseconds: 500}
  next:
    statusTemplate: |
      loadBalancer:
        ingress:
        - ip: {{ .spec.clusterIP | regexFind "[0-9]+\\.[0-9]+$" | printf "198.18.%s" | Quote }}
          ipMode: VIP
