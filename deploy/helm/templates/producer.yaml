{{- $part := dict "root" . "part" "producer" "values" .Values.producer "replicas" .Values.producer.replicas -}}

{{- $queues := keys .Values.queues -}}
{{- $callers := .Values.networkPolicy.callers -}}
{{- range include "warren.pools" . | fromJson -}}
{{- $queues = append $queues .queue -}}
{{- if .autoscaling.enabled -}}
{{- $keda := dict "matchLabels" (dict "kubernetes.io/metadata.name" $.Values.keda.namespace) -}}
{{- $callers = append $callers (dict "namespaceSelector" $keda) | uniq -}}
{{- end -}}
{{- end -}}

{{- $ingress := default dict .Values.ingress -}}
{{- if and $ingress.enabled .Values.networkPolicy.enabled -}}
{{- $namespace := required "ingress.controllerNamespace is required, so that the network policy admits it" $ingress.controllerNamespace -}}
{{- $callers = append $callers (dict "namespaceSelector" (dict "matchLabels" (dict "kubernetes.io/metadata.name" $namespace))) | uniq -}}
{{- end -}}

{{- /* The chart cannot see what is in envFrom and volumes. */ -}}
{{- $own := .Values.producer -}}
{{- $named := regexMatch "(?i)api.?keys|oauth2" (toJson (pick $own "settings" "env" "command" "args")) -}}
{{- if not (or .Values.apiKeys $named $own.envFrom $own.volumeMounts) -}}
{{- fail "apiKeys is empty, and a producer does not start without a key or OAuth2: add the hash that \"warren key\" prints" -}}
{{- end -}}

{{- $settings := include "warren.settings" (dict "root" . "queues" $queues) | fromJson -}}
{{- $_ := set $settings "spring.datasource.url" .Values.database.url -}}
{{- $_ = merge $settings (dict "server.address" "0.0.0.0" "server.port" 8080 "management.server.address" "0.0.0.0" "management.server.port" 8081) -}}
{{- if and $ingress.enabled (not (pick (default dict $own.settings) "server.forward-headers-strategy" "server.request.header.forwarded.strategy")) -}}
{{- $_ = set $settings "server.forward-headers-strategy" "framework" -}}
{{- end -}}
{{- range $name, $key := .Values.apiKeys -}}
{{- $_ = set $settings (printf "warren.producer.api-keys[%s].hash" $name) $key.hash -}}
{{- $_ = set $settings (printf "warren.producer.api-keys[%s].scopes" $name) (join "," $key.scopes) -}}
{{- end -}}

{{- $_ = set $part "settings" $settings -}}
{{- $_ = set $part "accounts" (dict "SPRING_RABBITMQ" .Values.broker.producerSecret "SPRING_DATASOURCE" .Values.database.secret) -}}
{{- $_ = set $part "ports" (dict "http" 8080 "management" 8081) -}}
{{- $_ = merge $part (dict "live" "/actuator/health/liveness" "ready" "/actuator/health/readiness" "grace" 60) -}}
{{- /* The service forgets the pod before it refuses requests. */ -}}
{{- $_ = set $part "lifecycle" (dict "preStop" (dict "sleep" (dict "seconds" 5))) -}}
{{- /* A rule without callers would admit everybody. */ -}}
{{- $_ = set $part "ingress" (ternary list (list (dict "ports" (list (dict "port" "http")) "from" $callers)) (empty $callers)) }}
apiVersion: v1
kind: Service
metadata:
  {{- include "warren.metadata" $part | nindent 2 }}
  {{- with (.Values.service).annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  selector:
    {{- include "warren.selector" $part | nindent 4 }}
  ports:
    - { name: http, port: 8080, targetPort: http }
{{- include "warren.part" $part }}
