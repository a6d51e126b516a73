image:
  repository: ""
  tag: ""
  pullSecrets: []
replicas: 3
nodeFiles: [penstock.yaml, raft.crt, raft.key, raft-ca.crt]
storage:
  size: 50Gi
  className: ""
resources:
  requests: {cpu: "1", memory: 1Gi}
  limits: {memory: 1536Mi}
onePodPerMachine: true
zoneSpread: ScheduleAnyway
nodeSelector: {}
tolerations: []
podAnnotations: {}
https: false
env: {}
extraArgs: []
extraVolumes: []
extraVolumeMounts: []
updateStrategy: RollingUpdate
podMonitor:
  enabled: false
  interval: 15s
  labels: {}
  tlsConfig: {}
