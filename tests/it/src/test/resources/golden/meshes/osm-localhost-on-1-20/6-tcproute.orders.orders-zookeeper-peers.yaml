---
apiVersion: "specs.smi-spec.io/v1alpha4"
kind: "TCPRoute"
metadata:
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.4"
    slipway.dev/cluster: "orders"
  name: "orders-zookeeper-peers"
  namespace: "orders"
spec:
  matches:
    ports:
    - 2888
    - 3888
