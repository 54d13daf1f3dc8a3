# Values for the broker and the database of operators.yaml, with two pools.
broker:
  addresses: rabbitmq:5672
  # The operator's administrator. docs/how-to/security.md has accounts with fewer permissions.
  producerSecret: rabbitmq-default-user
  workerSecret: rabbitmq-default-user

database:
  url: jdbc:postgresql://postgres-rw:5432/warren
  secret: postgres-app

apiKeys: # no key has these hashes: put in those that "warren key" prints
  shop: { hash: "0000000000000000000000000000000000000000000000000000000000000001", scopes: [submit, read, cancel] }
  keda: { hash: "0000000000000000000000000000000000000000000000000000000000000002", scopes: [load] }

queues:
  tasks: { type: quorum, maxLength: 100000 }
  reports: { type: quorum }

producer:
  image: registry.example/warren-producer:0.1.0

pools:
  tasks:
    image: registry.example/shop-worker:7
    concurrency: 16
  reports:
    image: registry.example/shop-worker:7
    concurrency: 1
    drainSeconds: 3600 # its longest task
    autoscaling: { enabled: true, maxReplicas: 20 }

keda:
  tokenSecret: warren-load

monitoring:
  enabled: true
