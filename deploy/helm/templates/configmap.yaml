{{- $name := include "penstock.name" . }}
# Running pods see a change of these files, so the list of pods is here and not in their template.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-chart
  labels: {{- include "penstock.labels" . | nindent 4 }}
data:
  hosts: |
    {{- range until (int .Values.replicas) }}
    {{ $name }}-{{ add1 . }}.{{ $name }}-nodes
    {{- end }}
  {{- (.Files.Glob "scripts/*.sh").AsConfig | nindent 2 }}
