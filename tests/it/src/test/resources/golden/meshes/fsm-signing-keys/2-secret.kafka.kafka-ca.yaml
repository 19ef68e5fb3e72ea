---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
    slipway.dev/credentials: "true"
  name: "kafka-ca"
  namespace: "kafka"
type: "Opaque"
