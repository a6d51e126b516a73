{{- if .Values.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "penstock.labels" . | nindent 4 }}
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels: {{- include "penstock.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      interval: {{ .Values.podMonitor.interval }}
      scheme: {{ ternary "https" "http" .Values.https }}
      tlsConfig: {{ toJson .Values.podMonitor.tlsConfig }}
      authorization:
        credentials: {name: {{ .Release.Name }}-monitor, key: token}
      relabelings:
        # The alert rules need a job for each cluster, with "penstock" in its name.
        - {targetLabel: job, replacement: penstock/{{ .Release.Namespace }}/{{ .Release.Name }}}
        # A pod keeps its name, but not its address.
        - {sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance}
{{- end }}
