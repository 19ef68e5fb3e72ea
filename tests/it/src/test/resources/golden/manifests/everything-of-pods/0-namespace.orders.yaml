---
apiVersion: "v1"
kind: "Namespace"
metadata:
  annotations:
    example.com/cost: "42"
  labels:
    app.kubernetes.io/component: "cluster"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.8.1"
    example.com/owner: "data"
    slipway.dev/cluster: "orders"
  name: "orders"
