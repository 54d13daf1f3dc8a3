{{- range $name, $pool := include "warren.workers" . | fromJson }}
{{- $part := dict "root" $ "part" $name "values" $pool "ports" (dict "management" 8082) "live" "/livez" "ready" "/readyz" -}}

{{- $settings := include "warren.settings" (dict "root" $ "queues" (list $pool.queue)) | fromJson -}}
{{- $_ := set $settings "warren.worker.queue" $pool.queue -}}
{{- $_ = set $settings "warren.worker.concurrency" $pool.concurrency -}}
{{- $_ = set $settings "warren.worker.drain-timeout" (printf "%ds" (int $pool.drainSeconds)) -}}
{{- $_ = set $settings "warren.worker.child.cache" "/tmp/warren" -}}
{{- $_ = merge $settings (dict "warren.worker.management.address" "0.0.0.0" "warren.worker.management.port" 8082) -}}

{{- $_ = set $part "settings" $settings -}}
{{- $_ = set $part "accounts" (dict "SPRING_RABBITMQ" $.Values.broker.workerSecret) -}}
{{- /* A web application first gives its open requests 30 s. */ -}}
{{- $_ = set $part "grace" (add 30 (int $pool.drainSeconds) 15) -}}
{{- if not $pool.autoscaling.enabled -}}
{{- $_ = set $part "replicas" $pool.replicas -}}
{{- end -}}
{{- include "warren.part" $part }}
{{- end }}
