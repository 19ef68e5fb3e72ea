---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/component: "lag-exporter"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "lag-exporter"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "1.9.0"
    slipway.dev/cluster: "kafka"
  name: "kafka-lag-exporter"
  namespace: "kafka"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "lag-exporter"
      slipway.dev/cluster: "kafka"
  template:
    metadata:
      annotations:
        proxy.istio.io/config: "{\"holdApplicationUntilProxyStarts\":true,\"proxyMetadata\"\
          :{\"EXIT_ON_ZERO_ACTIVE_CONNECTIONS\":\"true\",\"MINIMUM_DRAIN_DURATION\"\
          :\"5s\"}}"
        sidecar.istio.io/nativeSidecar: "true"
        slipway.dev/mesh: "istio"
        traffic.sidecar.istio.io/excludeInboundPorts: ""
        traffic.sidecar.istio.io/includeInboundPorts: "*"
        slipway.dev/config-hash: "8c49fa1645a3"
      labels:
        app.kubernetes.io/component: "lag-exporter"
        app.kubernetes.io/instance: "kafka"
        app.kubernetes.io/managed-by: "slipway"
        app.kubernetes.io/name: "lag-exporter"
        app.kubernetes.io/part-of: "kafka"
        app.kubernetes.io/version: "1.9.0"
        slipway.dev/cluster: "kafka"
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - "--kafka.server=kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9092"
        - "--kafka.server=kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9092"
        - "--kafka.server=kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9092"
        - "--kafka.version=3.9.2"
        - "--web.listen-address=:9308"
        image: "docker.io/danielqsj/kafka-exporter:v1.9.0"
        imagePullPolicy: "IfNotPresent"
        name: "lag-exporter"
        ports:
        - containerPort: 9308
          name: "tcp-metrics"
          protocol: "TCP"
        readinessProbe:
          httpGet:
            path: "/healthz"
            port: 9308
          periodSeconds: 5
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 65534
        fsGroupChangePolicy: "OnRootMismatch"
        runAsNonRoot: true
        runAsUser: 65534
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "kafka-lag-exporter"
