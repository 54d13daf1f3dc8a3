{{- $producer := include "warren.name" (dict "root" . "part" "producer") -}}
{{- range $name, $pool := include "warren.workers" . | fromJson }}
{{- if $pool.autoscaling.enabled }}
{{- $part := dict "root" $ "part" $name }}
{{- $scaling := $pool.autoscaling }}
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  {{- include "warren.metadata" $part | nindent 2 }}
spec:
  secretTargetRef:
    - parameter: token
      name: {{ required "keda.tokenSecret is required for autoscaling" $.Values.keda.tokenSecret | quote }}
      key: token
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  {{- include "warren.metadata" $part | nindent 2 }}
spec:
  scaleTargetRef: { name: {{ include "warren.name" $part }} }
  minReplicaCount: {{ int $scaling.minReplicas }}
  maxReplicaCount: {{ int $scaling.maxReplicas }}
  pollingInterval: 10
  cooldownPeriod: {{ int $scaling.cooldownSeconds }}
  initialCooldownPeriod: 300 # the first worker declares the queue
  # Without an answer of a producer, no pod is removed. KEDA 2.17 leaves a pool at zero as it is.
  fallback: { failureThreshold: 3, replicas: {{ max 1 (int $scaling.minReplicas) }}, behavior: currentReplicasIfHigher }
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleDown: { stabilizationWindowSeconds: {{ int $scaling.cooldownSeconds }} }
  triggers:
    - type: metrics-api
      metricType: AverageValue
      authenticationRef: { name: {{ include "warren.name" $part }} }
      metadata:
        url: http://{{ $producer }}.{{ $.Release.Namespace }}.svc:8080/api/v1/queues/{{ $pool.queue }}/load?target={{ int $scaling.targetSeconds }}s&max={{ mul (int $scaling.maxReplicas) (int $pool.concurrency) }}
        valueLocation: wantedSlots
        targetValue: {{ int $pool.concurrency | quote }}
        authMode: bearer
{{- end }}
{{- end }}
