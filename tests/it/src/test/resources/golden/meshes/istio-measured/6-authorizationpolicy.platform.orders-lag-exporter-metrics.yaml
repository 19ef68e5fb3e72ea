---
apiVersion: "security.istio.io/v1"
kind: "AuthorizationPolicy"
metadata:
  labels:
    app.kubernetes.io/component: "lag-exporter"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "lag-exporter"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "1.9.0"
    slipway.dev/cluster: "orders"
  name: "orders-lag-exporter-metrics"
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
        - "9308"
  selector:
    matchLabels:
      app.kubernetes.io/component: "lag-exporter"
      slipway.dev/cluster: "orders"
