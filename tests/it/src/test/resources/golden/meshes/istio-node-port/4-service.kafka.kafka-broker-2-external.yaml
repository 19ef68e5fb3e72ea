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
  name: "kafka-broker-2-external"
  namespace: "kafka"
spec:
  ports:
  - appProtocol: "tcp"
    name: "tcp-external"
    port: 9094
    protocol: "TCP"
    targetPort: 9094
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: "kafka-broker-2"
  type: "NodePort"
