---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  annotations:
    example.com/cost: "42"
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.4"
    example.com/owner: "data"
    slipway.dev/cluster: "orders"
  name: "orders-zookeeper"
  namespace: "orders"
automountServiceAccountToken: false
