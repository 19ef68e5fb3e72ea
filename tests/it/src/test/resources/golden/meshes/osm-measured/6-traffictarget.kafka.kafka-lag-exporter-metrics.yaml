---
apiVersion: "access.smi-spec.io/v1alpha3"
kind: "TrafficTarget"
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
  destination:
    kind: "ServiceAccount"
    name: "kafka-lag-exporter"
    namespace: "kafka"
  rules:
  - kind: "TCPRoute"
    name: "kafka-lag-exporter-metrics"
  sources:
  - kind: "ServiceAccount"
    name: "kafka-prometheus"
    namespace: "kafka"
  - kind: "ServiceAccount"
    name: "prometheus"
    namespace: "monitoring"
