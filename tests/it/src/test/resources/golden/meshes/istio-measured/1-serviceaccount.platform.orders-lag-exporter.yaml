---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/component: "lag-exporter"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "lag-exporter"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "1.9.0"
    slipway.dev/cluster: "orders"
  name: "orders-lag-exporter"
  namespace: "platform"
automountServiceAccountToken: false
