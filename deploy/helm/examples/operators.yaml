# A broker and a database for the chart, from their operators: RabbitMQ's Cluster Operator and CloudNativePG.
# They create the services and secrets that shop-values.yaml names.
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: rabbitmq
spec:
  replicas: 3
  persistence:
    storage: 10Gi
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: postgres
spec:
  instances: 3
  storage:
    size: 10Gi
  postgresql:
    synchronous: # so that a failover loses no accepted task
      method: any
      number: 1
  bootstrap:
    initdb:
      database: warren
      owner: warren
      encoding: UTF8
