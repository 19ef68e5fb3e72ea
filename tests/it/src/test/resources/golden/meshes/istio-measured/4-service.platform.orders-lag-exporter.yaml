---
apiVersion: "v1"
kind: "Service"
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
spec:
  ports:
  - appProtocol: "tcp"
    name: "tcp-metrics"
    port: 9308
    protocol: "TCP"
    targetPort: 9308
  selector:
    app.kubernetes.io/component: "lag-exporter"
    slipway.dev/cluster: "orders"
  type: "ClusterIP"
