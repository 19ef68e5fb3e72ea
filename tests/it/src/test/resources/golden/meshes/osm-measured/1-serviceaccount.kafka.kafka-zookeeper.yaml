---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.4"
    slipway.dev/cluster: "kafka"
  name: "kafka-zookeeper"
  namespace: "kafka"
automountServiceAccountToken: false
