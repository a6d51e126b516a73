{{/*
helm upgrade --reuse-values takes the defaults of the installed chart. So the templates must work without the values that an earlier
chart lacks, and repeat their defaults.
*/}}

{{/* The name of all objects. A subchart leaves the release's name to its parent, unless it is already installed under that name. */}}
{{- define "penstock.name" -}}
{{- $name := .Release.Name }}
{{- if .Values.fullnameOverride }}
{{- $name = .Values.fullnameOverride }}
{{- else if .Values.nameOverride }}
{{- $name = printf "%s-%s" $name .Values.nameOverride }}
{{- else if contains "/charts/" .Template.BasePath }}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- if ne (dig "metadata" "labels" "app.kubernetes.io/name" "" $installed) "penstock" }}
{{- $name = printf "%s-%s" $name (kebabcase .Chart.Name) }}
{{- end }}
{{- end }}
{{- if gt (len $name) 52 }}
{{- fail (printf "the name %s has more than the 52 characters that a StatefulSet allows: set fullnameOverride" $name) }}
{{- end }}
{{- $name }}
{{- end }}

{{- define "penstock.selector" -}}
app: {{ include "penstock.name" . | quote }}
{{- end }}

{{- define "penstock.labels" -}}
{{ include "penstock.selector" . }}
app.kubernetes.io/name: penstock
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* A value as text. Helm reads each number of a file as a float, and would print 1000000 as 1e+06. */}}
{{- define "penstock.text" -}}
{{- if kindIs "string" . }}{{ . }}{{ else }}{{ toJson . }}{{ end }}
{{- end }}

{{/* A map whose values must be text, such as labels, as JSON. */}}
{{- define "penstock.texts" -}}
{{- $texts := dict }}
{{- range $key, $value := . }}
{{- if not (kindIs "invalid" $value) }}
{{- $_ := set $texts $key (include "penstock.text" $value) }}
{{- end }}
{{- end }}
{{- toJson $texts }}
{{- end }}

{{/* Not empty if the chart creates the service account. */}}
{{- define "penstock.createsAccount" -}}
{{- $account := .Values.serviceAccount | default dict }}
{{- if kindIs "bool" $account.create | ternary $account.create $account.annotations }}true{{ end }}
{{- end }}

{{- define "penstock.account" -}}
{{- $default := empty (include "penstock.createsAccount" .) | ternary "default" (include "penstock.name" .) }}
{{- (.Values.serviceAccount).name | default $default | quote }}
{{- end }}

{{/* What all containers of the chart have in common. */}}
{{- define "penstock.container" -}}
{{- $repository := required "set image.repository to where you have pushed the image" .Values.image.repository -}}
image: "{{ $repository }}:{{ include "penstock.text" (.Values.image.tag | default .Chart.AppVersion) }}"
{{- with .Values.image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
resources: {{ toJson .Values.resources }}
securityContext:
  {{- with .Values.securityContext }} {{ toJson . }}
  {{- else }}
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
  {{- end }}
{{- end }}

{{/* A container with the environment and the files of the node. */}}
{{- define "penstock.nodeContainer" -}}
{{ include "penstock.container" . }}
env:
  - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
  {{- /* A directory of its own in the volume, which only the node can read. No pod starts without its volume, so none needs a marker. */}}
  {{- $defaults := dict "PENSTOCK_NODE__DATA_DIR" "/var/lib/penstock/data" "PENSTOCK_NODE__MARKER_DIR" "/var/lib/penstock" }}
  {{- range $name, $value := merge (include "penstock.texts" .Values.env | fromJson) $defaults }}
  - {name: {{ quote $name }}, value: {{ quote $value }}}
  {{- end }}
  {{- range .Values.extraEnv }}
  - {{ merge (include "penstock.texts" (pick . "value") | fromJson) (omit . "value") | toJson }}
  {{- end }}
envFrom:
  - secretRef: {name: {{ include "penstock.name" . }}-environment, optional: true}
  {{- range .Values.extraEnvFrom }}
  - {{ toJson . }}
  {{- end }}
volumeMounts:
  - {name: data, mountPath: /var/lib/penstock}
  - {name: configuration, mountPath: /etc/penstock, readOnly: true}
  - {name: chart, mountPath: /chart, readOnly: true}
  - {name: tmp, mountPath: /tmp}
  {{- range .Values.extraVolumeMounts }}
  - {{ toJson . }}
  {{- end }}
{{- end }}
