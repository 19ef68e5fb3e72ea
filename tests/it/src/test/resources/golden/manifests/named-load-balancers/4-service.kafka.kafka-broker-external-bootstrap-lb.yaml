---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    example.com/pool: "all"
    external-dns.alpha.kubernetes.io/hostname: "kafka.example.com"
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-broker-external-bootstrap-lb"
  namespace: "kafka"
spec:
  ports:
  - appProtocol: "tcp"
    name: "tcp-external"
    port: 9093
    protocol: "TCP"
    targetPort: 9094
  selector:
    app.kubernetes.io/component: "broker"
    slipway.dev/cluster: "kafka"
  type: "LoadBalancer"
