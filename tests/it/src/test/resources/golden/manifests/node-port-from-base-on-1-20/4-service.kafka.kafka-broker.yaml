---
apiVersion: "v1"
kind: "Service"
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
    name: "tcp-external"
    port: 9094
    protocol: "TCP"
    targetPort: 9094
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: "broker"
    slipway.dev/cluster: "kafka"
  type: "ClusterIP"
