---
apiVersion: "access.smi-spec.io/v1alpha3"
kind: "TrafficTarget"
metadata:
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.4"
    slipway.dev/cluster: "kafka"
  name: "kafka-zookeeper-peers"
  namespace: "kafka"
spec:
  destination:
    kind: "ServiceAccount"
    name: "kafka-zookeeper"
    namespace: "kafka"
  rules:
  - kind: "TCPRoute"
    name: "kafka-zookeeper-peers"
  sources:
  - kind: "ServiceAccount"
    name: "kafka-zookeeper"
    namespace: "kafka"
