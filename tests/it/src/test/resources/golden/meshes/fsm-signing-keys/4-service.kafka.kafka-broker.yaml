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
    name: "tcp-sso0"
    port: 9100
    protocol: "TCP"
    targetPort: 9100
  - appProtocol: "tcp"
    name: "tcp-sso1"
    port: 9101
    protocol: "TCP"
    targetPort: 9101
  - appProtocol: "tcp"
    name: "tcp-sso2"
    port: 9102
    protocol: "TCP"
    targetPort: 9102
  - appProtocol: "tcp"
    name: "tcp-controller"
    port: 9090
    protocol: "TCP"
    targetPort: 9090
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: "broker"
    slipway.dev/cluster: "kafka"
  type: "ClusterIP"
