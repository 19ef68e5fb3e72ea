---
apiVersion: "security.istio.io/v1"
kind: "AuthorizationPolicy"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-broker-internal"
  namespace: "kafka"
spec:
  action: "ALLOW"
  rules:
  - from:
    - source:
        principals:
        - "cluster.local/ns/kafka/sa/kafka-broker"
    to:
    - operation:
        ports:
        - "9093"
  selector:
    matchLabels:
      app.kubernetes.io/component: "broker"
      slipway.dev/cluster: "kafka"
