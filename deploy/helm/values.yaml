# The release NAME needs the Secrets NAME-1, NAME-2 and so on, with the files of each node: docs/production/install.md#kubernetes
# If there is a Secret NAME-environment, all nodes get its entries as environment variables.

image:
  # Required: where you have pushed the image, such as registry.example/penstock.
  repository: ""
  # The default is the chart's appVersion.
  tag: ""
  pullSecrets: []

# The number of pods. It does not change the members of a running cluster: docs/production/members.md
replicas: 3

# The entries of its Secret that a node gets in /etc/penstock. Every Secret must have all of them.
nodeFiles: [penstock.yaml, raft.crt, raft.key, raft-ca.crt]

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
podAnnotations: {}

# Set it if the nodes have http.tls. The probes and the PodMonitor then use HTTPS.
https: false

# Environment variables, such as PENSTOCK_JAVA_OPTS or PENSTOCK_LOG__LEVEL.
env: {}
# Further options of penstock start.
extraArgs: []
# Further volumes, such as one for backups.
extraVolumes: []
extraVolumeMounts: []
# RollingUpdate replaces a pod when the one before it is ready. OnDelete leaves that to you.
updateStrategy: RollingUpdate

podMonitor:
  # Needs the Prometheus Operator, and a Secret NAME-monitor whose entry "token" is a key with the scope monitor.
  enabled: false
  interval: 15s
  labels: {}
  tlsConfig: {}
