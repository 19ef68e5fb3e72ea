---
apiVersion: "security.istio.io/v1"
kind: "PeerAuthentication"
metadata:
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.4"
    slipway.dev/cluster: "kafka"
  name: "kafka-zookeeper"
  namespace: "kafka"
spec:
  mtls:
    mode: "STRICT"
  selector:
    matchLabels:
      app.kubernetes.io/component: "zookeeper"
      slipway.dev/cluster: "kafka"
