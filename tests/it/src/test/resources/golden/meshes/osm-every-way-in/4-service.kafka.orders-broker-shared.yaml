---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "orders"
  name: "orders-broker-shared"
  namespace: "kafka"
spec:
  externalTrafficPolicy: "Local"
  ports:
  - appProtocol: "tcp"
    name: "tcp-shared"
    nodePort: 31980
    port: 9096
    protocol: "TCP"
    targetPort: 9096
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: "broker"
    slipway.dev/cluster: "orders"
  type: "NodePort"
