---
apiVersion: "access.smi-spec.io/v1alpha3"
kind: "TrafficTarget"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-broker-peers"
  namespace: "kafka"
spec:
  destination:
    kind: "ServiceAccount"
    name: "kafka-broker"
    namespace: "kafka"
  rules:
  - kind: "TCPRoute"
    name: "kafka-broker-peers"
  sources:
  - kind: "ServiceAccount"
    name: "kafka-broker"
    namespace: "kafka"
