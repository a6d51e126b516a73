{{- $name := include "penstock.name" . }}
{{- $restore := .Values.restore | default dict }}
{{- if and (not $restore.target) $restore.backup }}
{{- fail "set restore.target to the bucket or directory that has the backups, or leave out all values of restore" }}
{{- end }}
{{- $grace := .Values.terminationGracePeriodSeconds | default 3600 | int }}
{{- $files := concat (list "penstock.yaml" "raft.crt" "raft.key" "raft-ca.crt" "source.password") (.Values.nodeFiles | default list) | uniq }}
{{- $scheme := ternary "HTTPS" "HTTP" .Values.https }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "penstock.labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}-nodes
  replicas: {{ .Values.replicas }}
  ordinals:
    start: 1
  # A node is ready when there is a leader, so none may wait for the one before it.
  podManagementPolicy: Parallel
  updateStrategy:
    type: {{ .Values.updateStrategy }}
    {{- if eq .Values.updateStrategy "RollingUpdate" }}
    # Without it, a broken pod that is deleted during a rollout comes back with the old template.
    rollingUpdate: {partition: 0}
    {{- end }}
  selector:
    matchLabels: {{- include "penstock.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{ merge (include "penstock.labels" . | fromYaml) (include "penstock.texts" .Values.podLabels | fromJson) | toJson }}
      annotations: {{ include "penstock.texts" .Values.podAnnotations }}
    spec:
      serviceAccountName: {{ include "penstock.account" . }}
      automountServiceAccountToken: {{ (.Values.serviceAccount).automount | default false }}
      terminationGracePeriodSeconds: {{ $grace }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      # Their variables would begin with PENSTOCK_, like those of the configuration.
      enableServiceLinks: false
      imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
      nodeSelector: {{ include "penstock.texts" .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      {{- $affinity := .Values.affinity | default dict | deepCopy }}
      {{- if .Values.onePodPerMachine }}
      {{- $required := "requiredDuringSchedulingIgnoredDuringExecution" }}
      {{- $pods := dict "matchLabels" (include "penstock.selector" . | fromYaml) }}
      {{- $terms := append (dig "podAntiAffinity" $required list $affinity) (dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $pods) }}
      {{- $affinity = mergeOverwrite $affinity (dict "podAntiAffinity" (dict $required $terms)) }}
      {{- end }}
      affinity: {{ toJson $affinity }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ .Values.zoneSpread }}
          labelSelector:
            matchLabels: {{- include "penstock.selector" . | nindent 14 }}
      securityContext:
        {{- with .Values.podSecurityContext }} {{ toJson . }}
        {{- else }}
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
        {{- end }}
      initContainers:
        # All pods of a StatefulSet have the same volumes, so this container mounts only the directory of its own pod. It
        # copies the files, because a mounted subdirectory does not follow a change of the Secrets.
        - name: configuration
          {{- include "penstock.container" . | nindent 10 }}
          command:
            - sh
            - -ec
            - |
              test -f /secrets/penstock.yaml || { echo "Create the Secret $POD, with the entry penstock.yaml." >&2; exit 1; }
              install -m 0600 /secrets/* /etc/penstock
          env:
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          volumeMounts:
            - {name: configuration, mountPath: /etc/penstock}
            - {name: secrets, mountPath: /secrets, subPathExpr: $(POD), readOnly: true}
        {{- range .Values.initContainers }}
        - {{ toJson . }}
        {{- end }}
        {{- if and $restore.target (not (has "--join" .Values.extraArgs)) }}
        - name: restore
          {{- include "penstock.nodeContainer" . | nindent 10 }}
          command: [sh, /chart/restore.sh, penstock]
          args:
            - backup
            - restore
            - {{ quote $restore.target }}
            - --config=/etc/penstock/penstock.yaml
            {{- with $restore.backup }}
            - {{ print "--backup=" . | quote }}
            {{- end }}
            {{- range $restore.extraArgs }}
            - {{ quote . }}
            {{- end }}
        {{- end }}
      containers:
        - name: penstock
          {{- include "penstock.nodeContainer" . | nindent 10 }}
          args: {{ concat (list "start" "--config" "/etc/penstock/penstock.yaml") .Values.extraArgs | toJson }}
          lifecycle:
            preStop:
              # The node has the last 30 seconds for its own stop.
              exec: {command: [sh, /chart/before-stop.sh, "{{ sub $grace 30 }}"]}
          ports:
            - {name: http, containerPort: 7800}
            - {name: raft, containerPort: 7900}
          startupProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ $scheme }}}
            periodSeconds: 2
            failureThreshold: 300
            terminationGracePeriodSeconds: 60
          readinessProbe:
            httpGet: {path: /health/ready, port: http, scheme: {{ $scheme }}}
            periodSeconds: 2
          # Live, not ready: a node without a leader must not be restarted for it.
          livenessProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ $scheme }}}
            timeoutSeconds: 3
            failureThreshold: 6
            terminationGracePeriodSeconds: 60
        {{- range .Values.sidecars }}
        - {{ toJson . }}
        {{- end }}
      volumes:
        - {name: chart, configMap: {name: {{ $name }}-chart}}
        - {name: configuration, emptyDir: {medium: Memory}}
        - {name: tmp, emptyDir: {}}
        - name: secrets
          projected:
            defaultMode: 0440
            # For as many pods as a cluster can have, so that a change of replicas restarts none.
            sources:
              {{- range untilStep 1 8 1 }}
              {{- $pod := printf "%s-%d" $name . }}
              {{- /* Without a file in it, the kubelet would create the directory in a way that hides a Secret which comes late. */}}
              - downwardAPI:
                  items: [{path: {{ $pod }}/.pod, fieldRef: {fieldPath: metadata.name}}]
              - secret:
                  name: {{ $pod }}
                  optional: true
                  items:
                    {{- range $files }}
                    - {key: {{ quote . }}, path: "{{ $pod }}/{{ . }}"}
                    {{- end }}
              {{- end }}
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ include "penstock.text" .Values.storage.size | quote }}
