---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "controller"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-controller"
  namespace: "kafka"
spec:
  clusterIP: "None"
  ports:
  - appProtocol: "tcp"
    name: "tcp-controller"
    port: 9090
    protocol: "TCP"
    targetPort: 9090
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: "controller"
    slipway.dev/cluster: "kafka"
  type: "ClusterIP"
