apiVersion: v2
name: warren
description: Warren's producers and pools of workers, on an existing RabbitMQ and PostgreSQL
type: application
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.30.0-0" # for a preStop hook that sleeps without a shell
