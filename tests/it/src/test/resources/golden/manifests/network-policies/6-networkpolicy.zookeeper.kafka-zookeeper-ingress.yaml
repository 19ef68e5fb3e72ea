---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.4"
    slipway.dev/cluster: "kafka"
  name: "kafka-zookeeper-ingress"
  namespace: "zookeeper"
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "kafka"
      podSelector:
        matchLabels:
          app.kubernetes.io/component: "broker"
          slipway.dev/cluster: "kafka"
    ports:
    - port: 2181
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: "zookeeper"
          slipway.dev/cluster: "kafka"
    ports:
    - port: 2888
      protocol: "TCP"
    - port: 3888
      protocol: "TCP"
  - from:
    - namespaceSelector:
        matchLabels:
          team: "monitoring"
    ports:
    - port: 7000
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/component: "zookeeper"
      slipway.dev/cluster: "kafka"
  policyTypes:
  - "Ingress"
