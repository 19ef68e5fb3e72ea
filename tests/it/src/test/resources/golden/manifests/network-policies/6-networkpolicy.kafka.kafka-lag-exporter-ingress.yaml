---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/component: "lag-exporter"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "lag-exporter"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "1.9.0"
    slipway.dev/cluster: "kafka"
  name: "kafka-lag-exporter-ingress"
  namespace: "kafka"
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          team: "monitoring"
    ports:
    - port: 9308
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/component: "lag-exporter"
      slipway.dev/cluster: "kafka"
  policyTypes:
  - "Ingress"
