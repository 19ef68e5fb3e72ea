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
  name: "kafka-zookeeper-1-outside"
  namespace: "kafka"
spec:
  loadBalancerSourceRanges:
  - "192.0.2.0/24"
  ports:
  - appProtocol: "tcp"
    name: "tcp-outside"
    port: 2182
    protocol: "TCP"
    targetPort: 2181
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: "kafka-zookeeper-1"
  type: "LoadBalancer"
