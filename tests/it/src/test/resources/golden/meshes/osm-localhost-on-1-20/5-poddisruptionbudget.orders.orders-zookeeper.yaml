---
apiVersion: "policy/v1beta1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.4"
    slipway.dev/cluster: "orders"
  name: "orders-zookeeper"
  namespace: "orders"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "zookeeper"
      slipway.dev/cluster: "orders"
