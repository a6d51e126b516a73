{{- $ordinals := untilStep 1 (int (add1 .Values.replicas)) 1 }}
{{- $scheme := ternary "HTTPS" "HTTP" .Values.https }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "penstock.labels" . | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}-nodes
  replicas: {{ .Values.replicas }}
  ordinals:
    start: 1
  # A node is ready when there is a leader, so none may wait for the one before it.
  podManagementPolicy: Parallel
  updateStrategy:
    type: {{ .Values.updateStrategy }}
  selector:
    matchLabels: {{- include "penstock.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "penstock.labels" . | nindent 8 }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      automountServiceAccountToken: false
      # Their variables would begin with PENSTOCK_, like those of the configuration.
      enableServiceLinks: false
      imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      {{- if .Values.onePodPerMachine }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "penstock.selector" . | nindent 18 }}
      {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ .Values.zoneSpread }}
          labelSelector:
            matchLabels: {{- include "penstock.selector" . | nindent 14 }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        # All pods of a StatefulSet have the same volumes, so this container mounts only the directory of its own pod. It
        # copies the files, because a mounted subdirectory does not follow a change of the Secrets.
        - name: configuration
          {{- include "penstock.container" . | nindent 10 }}
          command: [sh, -ec, 'install -m 0600 /secrets/* /etc/penstock']
          env:
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          volumeMounts:
            - {name: configuration, mountPath: /etc/penstock}
            - {name: secrets, mountPath: /secrets, subPathExpr: $(POD), readOnly: true}
      containers:
        - name: penstock
          {{- include "penstock.container" . | nindent 10 }}
          args: {{ concat (list "start" "--config" "/etc/penstock/penstock.yaml") .Values.extraArgs | toJson }}
          env:
            # A directory of its own in the volume, which only the node can read.
            - {name: PENSTOCK_NODE__DATA_DIR, value: /var/lib/penstock/data}
            {{- range $name, $value := .Values.env }}
            - {name: {{ quote $name }}, value: {{ quote $value }}}
            {{- end }}
          envFrom:
            - secretRef: {name: {{ .Release.Name }}-environment, optional: true}
          ports:
            - {name: http, containerPort: 7800}
            - {name: raft, containerPort: 7900}
          startupProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ $scheme }}}
            periodSeconds: 2
            failureThreshold: 300
          readinessProbe:
            httpGet: {path: /health/ready, port: http, scheme: {{ $scheme }}}
            periodSeconds: 2
          # Live, not ready: a node without a leader must not be restarted for it.
          livenessProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ $scheme }}}
            timeoutSeconds: 3
            failureThreshold: 6
          volumeMounts:
            - {name: data, mountPath: /var/lib/penstock}
            - {name: configuration, mountPath: /etc/penstock, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- range .Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - {name: configuration, emptyDir: {medium: Memory}}
        - {name: tmp, emptyDir: {}}
        - name: secrets
          projected:
            defaultMode: 0440
            sources:
              {{- range $ordinals }}
              {{- $pod := printf "%s-%d" $.Release.Name . }}
              - secret:
                  name: {{ $pod }}
                  items:
                    {{- range $.Values.nodeFiles }}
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
            storage: {{ .Values.storage.size }}
