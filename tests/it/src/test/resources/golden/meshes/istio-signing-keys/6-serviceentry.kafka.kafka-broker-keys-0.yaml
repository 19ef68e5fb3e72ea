---
apiVersion: "networking.istio.io/v1"
kind: "ServiceEntry"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-broker-keys-0"
  namespace: "kafka"
spec:
  exportTo:
  - "."
  hosts:
  - "login.example.com"
  location: "MESH_EXTERNAL"
  ports:
  - name: "keys"
    number: 443
    protocol: "TLS"
  resolution: "DNS"
