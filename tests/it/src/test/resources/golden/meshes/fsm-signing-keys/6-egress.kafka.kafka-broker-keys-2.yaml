---
apiVersion: "policy.flomesh.io/v1alpha1"
kind: "Egress"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-broker-keys-2"
  namespace: "kafka"
spec:
  hosts:
  - "keycloak.auth.svc"
  ports:
  - number: 8080
    protocol: "http"
  sources:
  - kind: "ServiceAccount"
    name: "kafka-broker"
    namespace: "kafka"
