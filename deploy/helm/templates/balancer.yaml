{{- $name := include "penstock.name" . }}
# deploy/haproxy.cfg for a sidecar in the pods of consumers, because a Service does not close the connections to a pod that has vanished.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-balancer
  labels: {{- include "penstock.labels" . | nindent 4 }}
data:
  haproxy.cfg: |
    resolvers containers
        parse-resolv-conf

    defaults
        mode tcp
        balance roundrobin
        option redispatch 1
        timeout connect 500ms
        timeout check 600ms
        timeout client 1h
        timeout server 1h
        default-server check inter 250ms fastinter 100ms downinter 250ms fall 2 rise 1 on-marked-down shutdown-sessions resolvers containers init-addr libc,none{{ if .Values.https }} check-ssl verify none{{ end }}

    frontend penstock
        bind 127.0.0.1:7800
        maxconn 1000
        use_backend ready if { nbsrv(ready) gt 0 }
        default_backend live
    {{- range $backend, $path := dict "ready" "/health/ready?grace=2s" "live" "/health/live" }}

    backend {{ $backend }}
        option httpchk GET {{ $path }}
        {{- /* HAProxy's resolver does not use the search domains of a pod. */}}
        {{- range until (int $.Values.replicas) }}
        server n{{ add1 . }} {{ $name }}-{{ add1 . }}.{{ $name }}-nodes.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain | default "cluster.local" }}:7800
        {{- end }}
    {{- end }}
