---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    example.com/tier: "internal"
    lbipam.cilium.io/sharing-key: "kafka-external"
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-broker-2-external-lb"
  namespace: "kafka"
spec:
  allocateLoadBalancerNodePorts: false
  externalTrafficPolicy: "Local"
  loadBalancerClass: "example.com/own"
  loadBalancerIP: "192.0.2.10"
  loadBalancerSourceRanges:
  - "10.0.0.0/8"
  ports:
  - appProtocol: "tcp"
    name: "tcp-external"
    port: 9096
    protocol: "TCP"
    targetPort: 9094
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: "kafka-broker-2"
  type: "LoadBalancer"
