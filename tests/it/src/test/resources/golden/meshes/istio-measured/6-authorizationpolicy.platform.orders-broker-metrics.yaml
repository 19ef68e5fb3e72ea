---
apiVersion: "security.istio.io/v1"
kind: "AuthorizationPolicy"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "orders"
  name: "orders-broker-metrics"
  namespace: "platform"
spec:
  action: "ALLOW"
  rules:
  - from:
    - source:
        principals:
        - "cluster.local/ns/monitoring/sa/prometheus"
        - "cluster.local/ns/platform/sa/orders-prometheus"
    to:
    - operation:
        ports:
        - "9404"
  selector:
    matchLabels:
      app.kubernetes.io/component: "broker"
      slipway.dev/cluster: "orders"
