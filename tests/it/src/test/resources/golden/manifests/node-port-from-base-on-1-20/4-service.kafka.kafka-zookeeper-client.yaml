---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.4"
    slipway.dev/cluster: "kafka"
  name: "kafka-zookeeper-client"
  namespace: "kafka"
spec:
  ports:
  - appProtocol: "tcp"
    name: "tcp-client"
    port: 2181
    protocol: "TCP"
    targetPort: 2181
  selector:
    app.kubernetes.io/component: "zookeeper"
    slipway.dev/cluster: "kafka"
  type: "ClusterIP"
