---
apiVersion: "access.smi-spec.io/v1alpha3"
kind: "TrafficTarget"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "orders"
  name: "orders-broker-internal"
  namespace: "kafka"
spec:
  destination:
    kind: "ServiceAccount"
    name: "orders-broker"
    namespace: "kafka"
  rules:
  - kind: "TCPRoute"
    name: "orders-broker-internal"
  sources:
  - kind: "ServiceAccount"
    name: "orders-broker"
    namespace: "kafka"
