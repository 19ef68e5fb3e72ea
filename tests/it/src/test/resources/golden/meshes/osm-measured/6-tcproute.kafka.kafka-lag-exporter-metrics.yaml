---
apiVersion: "specs.smi-spec.io/v1alpha4"
kind: "TCPRoute"
metadata:
  labels:
    app.kubernetes.io/component: "lag-exporter"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "lag-exporter"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "1.9.0"
    slipway.dev/cluster: "kafka"
  name: "kafka-lag-exporter-metrics"
  namespace: "kafka"
spec:
  matches:
    ports:
    - 9308
