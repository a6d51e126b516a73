image: {tag: 20261228, pullPolicy: Always}
restore: {target: "s3://backups/shop", backup: seventh}
service: {type: LoadBalancer, port: 80, nodePort: 30080, loadBalancerSourceRanges: [10.0.0.0/8], annotations: {limit: 1000000}}
serviceAccount:
  annotations: {account: 123456789012}
storage: {size: 50000000000}
nodeSelector: {pool: 1000000}
podLabels: {build: 1000000, app: other}
podAnnotations: {limit: 1000000}
podSecurityContext: {runAsUser: 1000660000, runAsGroup: null}
securityContext: {readOnlyRootFilesystem: false}
env: {PENSTOCK_LIMITS__GROUPS: 1000000}
extraEnv: [{name: LIMIT, value: 2000000}]
extraEnvFrom: [{configMapRef: {name: shared}}]
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack, labelSelector: {matchLabels: {app: postgres}}}]
sidecars:
  - {name: proxy, image: proxy, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}
initContainers:
  - {name: fetch, image: fetch, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}
