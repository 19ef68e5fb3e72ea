---
apiVersion: "security.istio.io/v1"
kind: "PeerAuthentication"
metadata:
  labels:
    app.kubernetes.io/component: "lag-exporter"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "lag-exporter"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "1.9.0"
    slipway.dev/cluster: "kafka"
  name: "kafka-lag-exporter"
  namespace: "kafka"
spec:
  mtls:
    mode: "STRICT"
  portLevelMtls:
    '9308':
      mode: "PERMISSIVE"
  selector:
    matchLabels:
      app.kubernetes.io/component: "lag-exporter"
      slipway.dev/cluster: "kafka"
