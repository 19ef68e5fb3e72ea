---
apiVersion: "networking.k8s.io/v1"
kind: "Ingress"
metadata:
  annotations:
    example.com/tier: "internal"
    haproxy-ingress.github.io/ssl-passthrough: "true"
    haproxy.org/ssl-passthrough: "true"
    nginx.ingress.kubernetes.io/ssl-passthrough: "true"
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
    slipway.dev/route-of: "ingress"
  name: "kafka-broker-0-ingress"
  namespace: "kafka"
spec:
  ingressClassName: "nginx"
  rules:
  - host: "b7.b.example.com"
    http:
      paths:
      - backend:
          service:
            name: "kafka-broker-0-ingress"
            port:
              number: 9095
        path: "/"
        pathType: "Prefix"
  tls:
  - hosts:
    - "b7.b.example.com"
