# The nodes' own names, such as penstock-1.penstock-nodes.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-nodes
  labels: {{- include "penstock.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # They form the cluster before any of them is ready.
  publishNotReadyAddresses: true
  selector: {{- include "penstock.selector" . | nindent 4 }}
  ports:
    - {name: http, port: 7800}
    - {name: raft, port: 7900}
---
# For clients: any node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "penstock.labels" . | nindent 4 }}
spec:
  selector: {{- include "penstock.selector" . | nindent 4 }}
  ports:
    - {name: http, port: 7800}
