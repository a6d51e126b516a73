{{- if .Values.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "penstock.name" . }}
  labels: {{ merge (include "penstock.texts" .Values.podMonitor.labels | fromJson) (include "penstock.labels" . | fromYaml) | toJson }}
spec:
  selector:
    matchLabels: {{- include "penstock.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      interval: {{ .Values.podMonitor.interval }}
      scheme: {{ ternary "https" "http" .Values.https }}
      tlsConfig: {{ toJson .Values.podMonitor.tlsConfig }}
      authorization:
        credentials: {name: {{ include "penstock.name" . }}-monitor, key: token}
      relabelings:
        # The alert rules need a job for each cluster, with "penstock" in its name.
        - {targetLabel: job, replacement: penstock/{{ .Release.Namespace }}/{{ include "penstock.name" . }}}
        # A pod keeps its name, but not its address.
        - {sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance}
{{- end }}
