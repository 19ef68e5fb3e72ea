---
apiVersion: "networking.istio.io/v1"
kind: "Sidecar"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-broker"
  namespace: "kafka"
spec:
  egress:
  - hosts:
    - "auth/keycloak.auth.svc.cluster.local"
    - "kafka/kafka-broker-keys-1.invalid"
    - "kafka/kafka-broker.kafka.svc.cluster.local"
    - "kafka/login.example.com"
  outboundTrafficPolicy:
    mode: "REGISTRY_ONLY"
  workloadSelector:
    labels:
      app.kubernetes.io/component: "broker"
      slipway.dev/cluster: "kafka"
