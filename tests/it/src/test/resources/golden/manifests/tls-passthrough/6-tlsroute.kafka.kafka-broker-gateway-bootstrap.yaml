---
apiVersion: "gateway.networking.k8s.io/v1"
kind: "TLSRoute"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
    slipway.dev/route-of: "gateway"
  name: "kafka-broker-gateway-bootstrap"
  namespace: "kafka"
spec:
  hostnames:
  - "a.example.com"
  parentRefs:
  - group: "gateway.networking.k8s.io"
    kind: "Gateway"
    name: "public"
    namespace: "gateways"
    sectionName: "kafka"
  rules:
  - backendRefs:
    - name: "kafka-broker-gateway-bootstrap"
      port: 9094
