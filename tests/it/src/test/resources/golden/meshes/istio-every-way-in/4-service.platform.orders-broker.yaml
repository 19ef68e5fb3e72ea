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
  namespace: "platform"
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
    name: "tcp-balanced"
    port: 9094
    protocol: "TCP"
    targetPort: 9094
  - appProtocol: "tcp"
    name: "tcp-machine"
    port: 9095
    protocol: "TCP"
    targetPort: 9095
  - appProtocol: "tcp"
    name: "tcp-shared"
    port: 9096
    protocol: "TCP"
    targetPort: 9096
  - appProtocol: "tcp"
    name: "tcp-routed"
    port: 9097
    protocol: "TCP"
    targetPort: 9097
  - appProtocol: "tcp"
    name: "tcp-names"
    port: 9098
    protocol: "TCP"
    targetPort: 9098
  - appProtocol: "tcp"
    name: "tcp-proxied"
    port: 9099
    protocol: "TCP"
    targetPort: 9099
  - appProtocol: "tcp"
    name: "tcp-local"
    port: 9100
    protocol: "TCP"
    targetPort: 9100
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: "broker"
    slipway.dev/cluster: "orders"
  type: "ClusterIP"
