---
apiVersion: "route.openshift.io/v1"
kind: "Route"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
    slipway.dev/route-of: "router"
    shard: "private"
  name: "kafka-broker-0-router"
  namespace: "kafka"
spec:
  host: "b7.c.example.com"
  port:
    targetPort: 9096
  tls:
    termination: "passthrough"
  to:
    kind: "Service"
    name: "kafka-broker-0-router"
