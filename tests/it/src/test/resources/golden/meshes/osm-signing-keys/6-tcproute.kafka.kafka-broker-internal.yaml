---
apiVersion: "specs.smi-spec.io/v1alpha4"
kind: "TCPRoute"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-broker-internal"
  namespace: "kafka"
spec:
  matches:
    ports:
    - 9093
