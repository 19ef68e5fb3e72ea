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
  name: "orders-bootstrap"
  namespace: "platform"
spec:
  ports:
  - appProtocol: "tcp"
    name: "tcp-client"
    port: 9092
    protocol: "TCP"
    targetPort: 9092
  selector:
    app.kubernetes.io/component: "broker"
    slipway.dev/cluster: "orders"
  type: "ClusterIP"
