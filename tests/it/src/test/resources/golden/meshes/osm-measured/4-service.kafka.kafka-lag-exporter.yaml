---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "lag-exporter"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "lag-exporter"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "1.9.0"
    slipway.dev/cluster: "kafka"
  name: "kafka-lag-exporter"
  namespace: "kafka"
spec:
  ports:
  - appProtocol: "tcp"
    name: "tcp-metrics"
    port: 9308
    protocol: "TCP"
    targetPort: 9308
  selector:
    app.kubernetes.io/component: "lag-exporter"
    slipway.dev/cluster: "kafka"
  type: "ClusterIP"
