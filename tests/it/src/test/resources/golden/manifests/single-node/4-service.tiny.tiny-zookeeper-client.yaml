---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "tiny"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "tiny"
    app.kubernetes.io/version: "3.9.4"
    slipway.dev/cluster: "tiny"
  name: "tiny-zookeeper-client"
  namespace: "tiny"
spec:
  ports:
  - appProtocol: "tcp"
    name: "tcp-client"
    port: 2181
    protocol: "TCP"
    targetPort: 2181
  selector:
    app.kubernetes.io/component: "zookeeper"
    slipway.dev/cluster: "tiny"
  type: "ClusterIP"
