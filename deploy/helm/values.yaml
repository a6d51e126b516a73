# The chart needs the Secrets NAME-1, NAME-2 and so on, with the files of each node: docs/production/kubernetes.md
# If there is a Secret NAME-environment, all nodes get its entries as environment variables.

# NAME is that of the release, and RELEASE-penstock for a subchart. The first value replaces it, and the second makes it RELEASE-VALUE.
# Do not change it later, because hosts and volumes are named after it.
fullnameOverride: ""
nameOverride: ""

image:
  # Required: where you have pushed the image, such as registry.example/penstock.
  repository: ""
  # The default is the chart's appVersion.
  tag: ""
  pullPolicy: ""
  pullSecrets: []

# The number of pods. It does not change the members of a running cluster: docs/production/kubernetes.md#add-a-member
replicas: 3

# The entries of its Secret that a node gets in /etc/penstock, besides the files that penstock init writes. A Secret need not have them.
nodeFiles: [cluster.secret, http.crt, http.key, s3-secret]

# Forms a new cluster from a backup: docs/production/kubernetes.md#restore-a-backup
restore:
  # s3://BUCKET/PREFIX, or a directory of extraVolumeMounts.
  target: ""
  # The default is the newest.
  backup: ""
  # Further options of penstock backup restore.
  extraArgs: []

# The Service for clients. It also takes nodePort, externalTrafficPolicy, loadBalancerClass and loadBalancerSourceRanges.
service:
  type: ClusterIP
  port: 7800
  annotations: {}

# The DNS domain of the Kubernetes cluster, by which the load balancer of consumers finds the pods.
clusterDomain: cluster.local

serviceAccount:
  # true or false. By default the chart creates the account if it has annotations.
  create:
  # The default is NAME for an account that the chart creates, and otherwise the namespace's default account.
  name: ""
  annotations: {}
  # Penstock does not call the API of Kubernetes, but a sidecar may.
  automount: false

storage:
  size: 50Gi
  # The default is the cluster's default class.
  className: ""

resources:
  requests: {cpu: "1", memory: 1Gi}
  limits: {memory: 1536Mi}

# Set it to false for a trial on fewer machines than pods.
onePodPerMachine: true
# With DoNotSchedule a pod waits rather than make the zones uneven, and every machine needs a zone label.
zoneSpread: ScheduleAnyway
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
podLabels: {}
podAnnotations: {}

# Set the three ids to null where the platform assigns them, as OpenShift does.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
# For the chart's own containers.
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

# Further containers, as Kubernetes writes them. They can mount the volumes data, configuration and tmp.
sidecars: []
# These run after the node's files are copied, and before a restore.
initContainers: []

# Set it if the nodes have http.tls, as those of penstock init do. The probes and the PodMonitor then use HTTPS.
https: false

# Environment variables, such as PENSTOCK_JAVA_OPTS or PENSTOCK_LOG__LEVEL.
env: {}
# Further entries of env and envFrom, as Kubernetes writes them.
extraEnv: []
extraEnvFrom: []
# Further options of penstock start.
extraArgs: []
# Further volumes, such as one for backups.
extraVolumes: []
extraVolumeMounts: []
# RollingUpdate replaces a pod when the one before it is ready. OnDelete leaves that to you.
updateStrategy: RollingUpdate
# How long a ready pod that is told to stop keeps running while another one is not ready.
terminationGracePeriodSeconds: 3600

podMonitor:
  # Needs the Prometheus Operator, and a Secret NAME-monitor whose entry "token" is a key with the scope monitor.
  enabled: false
  interval: 15s
  labels: {}
  tlsConfig: {}
