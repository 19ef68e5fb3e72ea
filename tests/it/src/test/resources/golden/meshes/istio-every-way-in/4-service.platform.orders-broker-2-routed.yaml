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
  name: "orders-broker-2-routed"
  namespace: "platform"
spec:
  ports:
  - appProtocol: "tcp"
    name: "tcp-routed"
    port: 9097
    protocol: "TCP"
    targetPort: 9097
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: "orders-broker-2"
  type: "ClusterIP"
