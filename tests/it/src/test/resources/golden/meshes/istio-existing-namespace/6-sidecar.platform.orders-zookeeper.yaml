---
apiVersion: "networking.istio.io/v1"
kind: "Sidecar"
metadata:
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.4"
    slipway.dev/cluster: "orders"
  name: "orders-zookeeper"
  namespace: "platform"
spec:
  egress:
  - hosts:
    - "platform/orders-zookeeper.platform.svc.cluster.local"
  outboundTrafficPolicy:
    mode: "REGISTRY_ONLY"
  workloadSelector:
    labels:
      app.kubernetes.io/component: "zookeeper"
      slipway.dev/cluster: "orders"
