---
apiVersion: "v1"
kind: "Namespace"
metadata:
  labels:
    app.kubernetes.io/component: "cluster"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    istio-injection: "enabled"
    slipway.dev/cluster: "kafka"
  name: "kafka"
