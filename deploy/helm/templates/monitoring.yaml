{{- if .Values.monitoring.enabled }}
{{- $parts := dict "producer" "/actuator/prometheus" }}
{{- range $name, $_ := include "warren.workers" . | fromJson }}
{{- $_ := set $parts $name "/metrics" }}
{{- end }}
{{- range $name, $path := $parts }}
{{- $part := dict "root" $ "part" $name }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "warren.metadata" $part | nindent 2 }}
    {{- with $.Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "warren.selector" $part | nindent 6 }}
  podMetricsEndpoints:
    - { port: management, path: {{ $path }} }
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "warren.metadata" (dict "root" . "part" "alerts") | nindent 2 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- required "alerts.yml is missing: it is a link to deploy/prometheus/warren.rules.yml" (.Files.Get "alerts.yml") | nindent 2 }}
{{- end }}
