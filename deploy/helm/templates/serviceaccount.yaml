{{- if include "penstock.createsAccount" . }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "penstock.account" . }}
  labels: {{- include "penstock.labels" . | nindent 4 }}
  annotations: {{ include "penstock.texts" .Values.serviceAccount.annotations }}
{{- end }}
