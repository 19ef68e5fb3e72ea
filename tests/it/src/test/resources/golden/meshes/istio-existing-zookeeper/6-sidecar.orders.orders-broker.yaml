---
apiVersion: "networking.istio.io/v1"
kind: "Sidecar"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "orders"
  name: "orders-broker"
  namespace: "orders"
spec:
  egress:
  - hosts:
    - "*/*"
  outboundTrafficPolicy:
    mode: "REGISTRY_ONLY"
  workloadSelector:
    labels:
      app.kubernetes.io/component: "broker"
      slipway.dev/cluster: "orders"
