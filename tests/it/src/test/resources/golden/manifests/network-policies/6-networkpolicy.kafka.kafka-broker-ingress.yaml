---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-broker-ingress"
  namespace: "kafka"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: "lag-exporter"
          slipway.dev/cluster: "kafka"
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "shop"
      podSelector:
        matchLabels:
          app: "till"
    - namespaceSelector: {}
      podSelector:
        matchLabels:
          kafka: "client"
    ports:
    - port: 9092
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: "broker"
          slipway.dev/cluster: "kafka"
    ports:
    - port: 9093
      protocol: "TCP"
  - ports:
    - port: 9094
      protocol: "TCP"
  - from:
    - namespaceSelector:
        matchLabels:
          team: "monitoring"
    ports:
    - port: 9404
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/component: "broker"
      slipway.dev/cluster: "kafka"
  policyTypes:
  - "Ingress"
