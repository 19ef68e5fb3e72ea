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
  name: "orders-broker"
  namespace: "orders"
spec:
  clusterIP: "None"
  ports:
  - appProtocol: "tcp"
    name: "tcp-client"
    port: 9092
    protocol: "TCP"
    targetPort: 9092
  - appProtocol: "tcp"
    name: "tcp-internal"
    port: 9093
    protocol: "TCP"
    targetPort: 9093
  - appProtocol: "tcp"
    name: "tcp-local"
    port: 9096
    protocol: "TCP"
    targetPort: 9096
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: "broker"
    slipway.dev/cluster: "orders"
  type: "ClusterIP"
