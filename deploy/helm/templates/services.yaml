# The nodes' own names, such as penstock-1.penstock-nodes.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "penstock.name" . }}-nodes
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
{{- $service := .Values.service | default dict }}
# For clients: any node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "penstock.name" . }}
  labels: {{- include "penstock.labels" . | nindent 4 }}
  annotations: {{ include "penstock.texts" $service.annotations }}
spec:
  type: {{ $service.type | default "ClusterIP" }}
  {{- range $key, $value := pick $service "externalTrafficPolicy" "loadBalancerClass" "loadBalancerSourceRanges" }}
  {{ $key }}: {{ toJson $value }}
  {{- end }}
  selector: {{- include "penstock.selector" . | nindent 4 }}
  ports:
    - name: http
      port: {{ $service.port | default 7800 }}
      targetPort: http
      {{- with $service.nodePort }}
      nodePort: {{ . }}
      {{- end }}
