---
apiVersion: "security.istio.io/v1"
kind: "AuthorizationPolicy"
metadata:
  labels:
    app.kubernetes.io/component: "controller"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "orders"
  name: "orders-controller-peers"
  namespace: "platform"
spec:
  action: "ALLOW"
  rules:
  - from:
    - source:
        principals:
        - "cluster.local/ns/platform/sa/orders-broker"
        - "cluster.local/ns/platform/sa/orders-controller"
    to:
    - operation:
        ports:
        - "9090"
  selector:
    matchLabels:
      app.kubernetes.io/component: "controller"
      slipway.dev/cluster: "orders"
