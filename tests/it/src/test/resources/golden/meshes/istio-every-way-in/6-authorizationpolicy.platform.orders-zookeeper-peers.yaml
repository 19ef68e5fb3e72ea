---
apiVersion: "security.istio.io/v1"
kind: "AuthorizationPolicy"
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
  namespace: "platform"
spec:
  action: "ALLOW"
  rules:
  - from:
    - source:
        principals:
        - "cluster.local/ns/platform/sa/orders-zookeeper"
    to:
    - operation:
        ports:
        - "2888"
        - "3888"
  selector:
    matchLabels:
      app.kubernetes.io/component: "zookeeper"
      slipway.dev/cluster: "orders"
