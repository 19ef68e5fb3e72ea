---
apiVersion: "v1"
kind: "Namespace"
metadata:
  annotations:
    openservicemesh.io/sidecar-injection: "enabled"
  labels:
    app.kubernetes.io/component: "cluster"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    openservicemesh.io/monitored-by: "osm"
    slipway.dev/cluster: "kafka"
  name: "kafka"
