{{/* The helpers that describe a part take a dict with "root" and "part": producer, or worker-<pool>. */}}

{{- define "warren.name" -}}
{{- $name := printf "%s-%s" .root.Release.Name .part -}}
{{- if gt (len $name) 54 -}}{{/* KEDA puts nine characters before it */}}
{{- fail (printf "the name %s has more than 54 characters: shorten the name of the release or of the pool" $name) -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{- define "warren.selector" -}}
app.kubernetes.io/name: warren
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
app.kubernetes.io/component: {{ .part }}
{{- end -}}

{{/* The selector and the user's labels. Takes also "more": those of this object alone. */}}
{{- define "warren.labels" -}}
{{- $own := include "warren.selector" . -}}
{{- $own -}}
{{- range $key, $value := merge dict (default dict .more) (default dict .root.Values.labels) }}
{{- if or (hasKey (fromYaml $own) $key) (has $key (list "app.kubernetes.io/managed-by" "helm.sh/chart")) }}
{{- fail (printf "the chart sets the label %s itself; choose another" $key) }}
{{- end }}
{{ $key }}: {{ quote $value }}
{{- end }}
{{- end -}}

{{- define "warren.metadata" -}}
name: {{ include "warren.name" . }}
namespace: {{ .root.Release.Namespace | quote }}
labels:
  {{- include "warren.labels" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ .root.Release.Service }}
  helm.sh/chart: {{ .root.Chart.Name }}-{{ .root.Chart.Version }}
{{- end -}}

{{/* The user's pools with their defaults, as JSON. Takes the root. */}}
{{- define "warren.pools" -}}
{{- $pools := dict -}}
{{- range $name, $own := .Values.pools -}}
{{- $pool := mergeOverwrite (deepCopy $.Values.poolDefaults) $own -}}
{{- $_ := set $pool "queue" (default $name $pool.queue) -}}
{{- $_ = required (printf "pools.%s.image is required" $name) $pool.image -}}
{{- if gt (int $pool.autoscaling.minReplicas) (int $pool.autoscaling.maxReplicas) -}}
{{- fail (printf "pools.%s.autoscaling.minReplicas is above maxReplicas" $name) -}}
{{- end -}}
{{- $_ = set $pools $name $pool -}}
{{- end -}}
{{- toJson $pools -}}
{{- end -}}

{{/* The pools by the names of their parts, and the mover of delays if none of them stays up. Takes the root. */}}
{{- define "warren.workers" -}}
{{- $workers := dict -}}
{{- $oneStays := false -}}
{{- range $name, $pool := include "warren.pools" . | fromJson -}}
{{- $_ := set $workers (printf "worker-%s" $name) $pool -}}
{{- $oneStays = or $oneStays (gt (int (ternary $pool.autoscaling.minReplicas $pool.replicas $pool.autoscaling.enabled)) 0) -}}
{{- end -}}
{{- if and $workers (not $oneStays) .Values.delayMover.enabled -}}
{{- $_ := required "delayMover.image is required, because every pool may scale to zero" .Values.delayMover.image -}}
{{- $mover := dict "concurrency" 1 "replicas" 1 "drainSeconds" 5 "autoscaling" (dict "enabled" false) -}}
{{- $shared := pick .Values.poolDefaults "runAsUser" "fsGroup" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" "egress" "podLabels" "podAnnotations" "priorityClassName" "runtimeClassName" "imagePullPolicy" -}}
{{- $_ = set $workers "delay-mover" (merge $mover .Values.delayMover $shared) -}}
{{- end -}}
{{- toJson $workers -}}
{{- end -}}

{{/* The settings of broker and queues, as JSON. Takes "root", and "queues": their names. */}}
{{- define "warren.settings" -}}
{{- $broker := .root.Values.broker -}}
{{- $settings := dict "spring.rabbitmq.addresses" $broker.addresses "spring.rabbitmq.virtual-host" $broker.virtualHost "spring.rabbitmq.ssl.enabled" $broker.tls -}}
{{- range $name := .queues -}}
{{- $queue := default dict (get $.root.Values.queues $name) -}}
{{- if not (hasKey $queue "maxLength") -}}
{{- $_ := set $settings (printf "warren.queues[%s].default-max-length" $name) 10000 -}}
{{- end -}}
{{- range $key, $value := $queue -}}
{{- $_ := set $settings (printf "warren.queues[%s].%s" $name (kebabcase $key)) $value -}}
{{- end -}}
{{- end -}}
{{- toJson $settings -}}
{{- end -}}

{{/*
A part's deployment, disruption budget and network policy. Takes also "values" (the part's own), "settings",
"accounts" (secrets by the prefix of their variables), "ports" (by name), "live" and "ready" (paths on the
port "management"), "grace" (seconds), "ingress" (rules), and optionally "replicas" and "lifecycle".
*/}}
{{- define "warren.part" -}}
{{- $values := .values -}}
{{- range $key, $_ := $values.settings -}}
{{- if hasKey $.settings $key -}}
{{- fail (printf "the settings of %s have %s, which the chart sets from its own values" $.part $key) -}}
{{- end -}}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "warren.metadata" . | nindent 2 }}
spec:
  {{- if hasKey . "replicas" }}
  replicas: {{ int .replicas }}
  {{- end }}
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 25% }
  selector:
    matchLabels:
      {{- include "warren.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "warren.labels" (dict "root" .root "part" .part "more" $values.podLabels) | nindent 8 }}
      {{- with $values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      terminationGracePeriodSeconds: {{ .grace }}
      enableServiceLinks: false # Spring would read WARREN_PRODUCER_PORT and the like as settings
      automountServiceAccountToken: {{ not (empty $values.serviceAccountName) }}
      {{- range $key := list "serviceAccountName" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" "priorityClassName" "runtimeClassName" "initContainers" }}
      {{- with get $values $key }}
      {{ $key }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      {{- with .root.Values.imagePullSecrets }}
      imagePullSecrets: {{ toJson . }}
      {{- end }}
      {{- if not $values.topologySpreadConstraints }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "warren.selector" . | nindent 14 }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: {{ int $values.runAsUser }}
        runAsGroup: {{ int $values.runAsUser }}
        {{- with $values.fsGroup }}
        fsGroup: {{ int . }}
        {{- end }}
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: warren
          image: {{ $values.image | quote }}
          {{- range $key := list "imagePullPolicy" "command" "args" }}
          {{- with get $values $key }}
          {{ $key }}: {{ toJson . }}
          {{- end }}
          {{- end }}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          env:
            - name: SPRING_APPLICATION_JSON
              value: {{ mergeOverwrite (deepCopy (default dict $values.settings)) .settings | toJson | quote }}
            {{- range $prefix, $secret := .accounts }}
            {{- range $key := list "username" "password" }}
            - name: {{ $prefix }}_{{ upper $key }}
              valueFrom:
                secretKeyRef: { name: {{ quote $secret }}, key: {{ $key }} }
            {{- end }}
            {{- end }}
            {{- range $values.env }}
            - {{ toJson . }}
            {{- end }}
          {{- with $values.envFrom }}
          envFrom: {{ toJson . }}
          {{- end }}
          ports:
            {{- range $name, $port := .ports }}
            - { name: {{ $name }}, containerPort: {{ $port }} }
            {{- end }}
          startupProbe:
            httpGet: { path: {{ .live }}, port: management }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: {{ .live }}, port: management }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: {{ .ready }}, port: management }
            periodSeconds: 5
            timeoutSeconds: 5
          {{- with .lifecycle }}
          lifecycle: {{ toJson . }}
          {{- end }}
          resources: {{ toJson $values.resources }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- range $values.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        {{- range $values.volumes }}
        - {{ toJson . }}
        {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "warren.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow # no pod is ready while the broker is away
  selector:
    matchLabels:
      {{- include "warren.selector" . | nindent 6 }}
{{- if .root.Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "warren.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "warren.selector" . | nindent 6 }}
  policyTypes: [Ingress{{ if $values.egress }}, Egress{{ end }}]
  ingress:
    {{- range .ingress }}
    - {{ toJson . }}
    {{- end }}
    - ports: [{ port: management }]
      from:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: {{ .root.Values.monitoring.namespace | quote }} }
  {{- with $values.egress }}
  egress:
    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    {{- range . }}
    - {{ toJson . }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end -}}
