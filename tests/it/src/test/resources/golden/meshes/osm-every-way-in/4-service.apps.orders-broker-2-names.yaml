---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/alias-home: "kafka"
    slipway.dev/alias-of: "orders"
  name: "orders-broker-2-names"
  namespace: "apps"
spec:
  externalName: "orders-broker-2.orders-broker.kafka.svc.cluster.local"
  type: "ExternalName"
