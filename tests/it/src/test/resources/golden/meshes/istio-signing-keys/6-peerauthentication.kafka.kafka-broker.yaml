---
apiVersion: "security.istio.io/v1"
kind: "PeerAuthentication"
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
  mtls:
    mode: "STRICT"
  selector:
    matchLabels:
      app.kubernetes.io/component: "broker"
      slipway.dev/cluster: "kafka"
