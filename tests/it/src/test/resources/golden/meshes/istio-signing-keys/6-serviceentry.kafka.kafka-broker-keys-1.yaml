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
  name: "kafka-broker-keys-1"
  namespace: "kafka"
spec:
  addresses:
  - "203.0.113.7/32"
  exportTo:
  - "."
  hosts:
  - "kafka-broker-keys-1.invalid"
  location: "MESH_EXTERNAL"
  ports:
  - name: "keys"
    number: 8443
    protocol: "TCP"
  resolution: "NONE"
