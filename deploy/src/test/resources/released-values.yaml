fullnameOverride: ""
nameOverride: ""
image:
  repository: ""
  tag: ""
  pullPolicy: ""
  pullSecrets: []
replicas: 3
nodeFiles: [cluster.secret, http.crt, http.key, s3-secret]
restore:
  target: ""
  backup: ""
  extraArgs: []
service:
  type: ClusterIP
  port: 7800
  annotations: {}
clusterDomain: cluster.local
serviceAccount:
  create:
  name: ""
  annotations: {}
  automount: false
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
affinity: {}
priorityClassName: ""
podLabels: {}
podAnnotations: {}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
sidecars: []
initContainers: []
https: false
env: {}
extraEnv: []
extraEnvFrom: []
extraArgs: []
extraVolumes: []
extraVolumeMounts: []
updateStrategy: RollingUpdate
terminationGracePeriodSeconds: 3600
podMonitor:
  enabled: false
  interval: 15s
  labels: {}
  tlsConfig: {}
