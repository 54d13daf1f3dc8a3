{{- if .Values.monitoring.enabled }}
{{- $release := printf "%s/%s" .Release.Namespace .Release.Name }}
{{- $parts := dict "producer" "/actuator/prometheus" }}
{{- range $name, $_ := include "warren.workers" . | fromJson }}
{{- $_ := set $parts $name "/metrics" }}
{{- end }}
{{- range $name, $path := $parts }}
{{- $part := dict "root" $ "part" $name "more" $.Values.monitoring.labels }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "warren.metadata" $part | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "warren.selector" $part | nindent 6 }}
  podMetricsEndpoints:
    - port: management
      path: {{ $path }}
      relabelings: [{ action: replace, targetLabel: helm_release, replacement: {{ quote $release }} }]
{{- end }}
{{- /* Each rule reads only the meters of this release, and its alerts name the release. */}}
{{- $alerts := required "alerts.yml is missing: it is a link to deploy/prometheus/warren.rules.yml" (.Files.Get "alerts.yml") | fromYaml }}
{{- range $alerts.groups }}
{{- range .rules }}
{{- $_ := set . "expr" (regexReplaceAll "warren_[a-z0-9_]+" .expr (printf "${0}{helm_release=%q}" $release) | replace "}{" ",") }}
{{- $_ = merge .labels (dict "helm_release" $release "namespace" $.Release.Namespace) }}
{{- end }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "warren.metadata" (dict "root" . "part" "alerts" "more" .Values.monitoring.labels) | nindent 2 }}
spec:
  {{- toYaml $alerts | nindent 2 }}
{{- end }}
