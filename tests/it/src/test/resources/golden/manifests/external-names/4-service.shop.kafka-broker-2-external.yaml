---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/alias-home: "kafka"
    slipway.dev/alias-of: "kafka"
  name: "kafka-broker-2-external"
  namespace: "shop"
spec:
  externalName: "kafka-broker-2.kafka-broker.kafka.svc.cluster.local"
  type: "ExternalName"
