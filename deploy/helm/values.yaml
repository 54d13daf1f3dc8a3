# README.md explains these values. values.schema.json refuses wrong ones.

broker:
  addresses: "" # required: host:port, or several with commas between them
  virtualHost: /
  tls: false
  # Existing secrets with the keys "username" and "password". Required.
  producerSecret: ""
  workerSecret: ""

database:
  url: "" # required: jdbc:postgresql://host:5432/name
  secret: "" # required: an existing secret with the keys "username" and "password"

# The REST API's keys by name; required, unless the producer gets keys or OAuth2 in another way.
# "warren key" prints a key and its hash; the hash is no secret.
#   shop: { hash: 9f86…, scopes: [submit, read] }
apiKeys: {}

# Queues by name, with maxLength, type and maxPriority. Producers and workers get the same settings.
# Each pool's queue is known without an entry, and holds 10,000 tasks if it is new.
queues: {}

imagePullSecrets: []
labels: {} # of every object and pod

producer:
  image: "" # required
  replicas: 2
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 512Mi }
  settings: {} # Warren's and Spring's, as warren.producer.observe: tasks
  # These go into the pod as they are. A pool has the same ones.
  env: []
  envFrom: []
  volumes: []
  volumeMounts: []
  podLabels: {}
  podAnnotations: {}
  imagePullPolicy: ""
  command: []
  args: []
  initContainers: [] # with restartPolicy: Always, one is a sidecar
  priorityClassName: ""
  runtimeClassName: ""
  topologySpreadConstraints: [] # default: over nodes, where possible
  nodeSelector: {}
  tolerations: []
  affinity: {}
  serviceAccountName: ""
  runAsUser: 10001
  # fsGroup: 10001 # the group that owns its volumes
  egress: [] # rules of a network policy. With any, the pod reaches only those, and DNS

service:
  annotations: {}

# The REST API and the console, from outside the cluster.
ingress:
  enabled: false
  host: "" # required
  controllerNamespace: "" # which the network policy admits; required with that
  className: ""
  tlsSecret: "" # an existing secret with the host's certificate
  annotations: {}

# Pools of workers by name. Each needs an image, and may override all of poolDefaults.
#   mail: { image: registry.example/mail-worker:7, concurrency: 16, autoscaling: { enabled: true } }
pools: {}

poolDefaults:
  queue: "" # default: the pool's name
  concurrency: 4
  replicas: 2 # without autoscaling
  drainSeconds: 30 # how long running tasks may continue in a pod that is removed
  autoscaling:
    enabled: false
    minReplicas: 0
    maxReplicas: 10
    targetSeconds: 60 # how soon all waiting tasks should have begun
    cooldownSeconds: 300 # how long fewer pods must be enough before any is removed
  resources:
    requests: { cpu: 500m, memory: 512Mi }
    limits: { memory: 512Mi }
  runAsUser: 10001

keda:
  tokenSecret: "" # an existing secret whose key "token" is an API key with the scope load
  namespace: keda

# Only workers move delayed messages on. So while every pool may scale to zero, one small worker stays up.
delayMover:
  enabled: true # false if workers outside this release are always up
  image: "" # warren-worker, or any image of a worker
  queue: idle # its queue, which gets no tasks
  resources:
    requests: { cpu: 50m, memory: 256Mi }
    limits: { memory: 256Mi }

networkPolicy:
  enabled: true
  callers: # who reaches the REST API
    - podSelector: {}

# For the Prometheus Operator: a monitor of all pods, and the alert rules.
monitoring:
  enabled: false
  namespace: monitoring # of Prometheus, which the network policies admit
  labels: {} # by which Prometheus selects monitors and rules
