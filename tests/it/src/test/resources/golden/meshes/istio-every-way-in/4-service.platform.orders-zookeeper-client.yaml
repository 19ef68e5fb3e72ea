---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.4"
    slipway.dev/cluster: "orders"
  name: "orders-zookeeper-client"
  namespace: "platform"
spec:
  ports:
  - appProtocol: "tcp"
    name: "tcp-client"
    port: 2181
    protocol: "TCP"
    targetPort: 2181
  selector:
    app.kubernetes.io/component: "zookeeper"
    slipway.dev/cluster: "orders"
  type: "ClusterIP"
