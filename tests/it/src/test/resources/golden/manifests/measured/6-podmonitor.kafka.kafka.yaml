---
apiVersion: "monitoring.coreos.com/v1"
kind: "PodMonitor"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka"
  namespace: "kafka"
spec:
  jobLabel: "app.kubernetes.io/component"
  namespaceSelector:
    matchNames:
    - "zookeeper"
    - "kafka"
  selector:
    matchLabels:
      slipway.dev/cluster: "kafka"
  podMetricsEndpoints:
  - port: "tcp-metrics"
    relabelings:
    - targetLabel: "cluster"
      replacement: "kafka"
