---
apiVersion: "access.smi-spec.io/v1alpha3"
kind: "TrafficTarget"
metadata:
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.4"
    slipway.dev/cluster: "orders"
  name: "orders-zookeeper-clients"
  namespace: "platform-zk"
spec:
  destination:
    kind: "ServiceAccount"
    name: "orders-zookeeper"
    namespace: "platform-zk"
  rules:
  - kind: "TCPRoute"
    name: "orders-zookeeper-clients"
  sources:
  - kind: "ServiceAccount"
    name: "orders-broker"
    namespace: "platform"
