---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/component: "controller"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-controller"
  namespace: "kafka"
spec:
  podManagementPolicy: "Parallel"
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "controller"
      slipway.dev/cluster: "kafka"
  serviceName: "kafka-controller"
  template:
    metadata:
      annotations:
        slipway.dev/mesh: "osm"
        slipway.dev/config-hash: "ffbdd62fedb0"
        slipway.dev/node-hashes: "kafka-controller-0=e6632e0325da kafka-controller-1=e7f520dd2f0d\
          \ kafka-controller-2=c70e875d0075"
        slipway.dev/default-copies: "default.replication.factor=3 offsets.topic.replication.factor=3\
          \ transaction.state.log.min.isr=2 transaction.state.log.replication.factor=3"
        slipway.dev/dynamic-settings: "min.insync.replicas"
        slipway.dev/start-settings: "44136fa355b3"
      labels:
        app.kubernetes.io/component: "controller"
        app.kubernetes.io/instance: "kafka"
        app.kubernetes.io/managed-by: "slipway"
        app.kubernetes.io/name: "kafka"
        app.kubernetes.io/part-of: "kafka"
        app.kubernetes.io/version: "3.9.2"
        slipway.dev/cluster: "kafka"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "controller"
                  slipway.dev/cluster: "kafka"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - "/etc/slipway/$(POD_NAME).properties"
        - "--override"
        - "socket.connection.setup.timeout.ms=2000"
        - "--override"
        - "socket.connection.setup.timeout.max.ms=4000"
        command:
        - "/bin/bash"
        - "/etc/slipway/start.sh"
        - "MkU3OEVBNTcwNTJENDM2Qg"
        - "/var/lib/kafka/data/logs"
        - "/opt/kafka/bin/kafka-server-start.sh"
        env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "EXTRA_ARGS"
          value: "-name kafkaServer"
        - name: "KAFKA_LOG4J_OPTS"
          value: "-Dlog4j.configuration=file:/etc/slipway/log4j.properties"
        - name: "KAFKA_OPTS"
          value: "-XX:SharedArchiveFile=/opt/kafka/kafka.jsa -Xlog:cds=off,cds+dynamic=off\
            \ -XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=5 -Dsun.net.inetaddr.negative.ttl=0"
        - name: "LOG_DIR"
          value: "/tmp/logs"
        - name: "KAFKA_JMX_OPTS"
          value: "-Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false"
        - name: "KAFKA_HEAP_OPTS"
          value: "-XX:MaxRAMPercentage=50 -XX:ErgoHeapSizeLimit=1g"
        image: "docker.io/apache/kafka:3.9.2"
        imagePullPolicy: "IfNotPresent"
        name: "controller"
        ports:
        - containerPort: 9090
          name: "tcp-controller"
          protocol: "TCP"
        readinessProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "ask() { log=(/var/lib/kafka/data/logs/__cluster_metadata-0/*.log);\
              \ why='its metadata does not grow: it neither leads nor follows'; [[\
              \ ${log[-1]} -nt /proc/self ]]; }; until ask 2>/dev/null; do ((SECONDS\
              \ <= 5)) || { echo \"$why\"; exit 1; }; sleep 0.2; done"
          failureThreshold: 1
          periodSeconds: 10
          timeoutSeconds: 30
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "ask() { log=(/var/lib/kafka/data/logs/__cluster_metadata-0/*.log);\
              \ why='its metadata does not grow: it neither leads nor follows'; [[\
              \ ${log[-1]} -nt /proc/self ]]; }; until ask 2>/dev/null; do ((SECONDS\
              \ <= 5)) || { echo \"$why\"; exit 1; }; sleep 0.2; done"
          failureThreshold: 86400
          periodSeconds: 1
          timeoutSeconds: 30
        volumeMounts:
        - mountPath: "/var/lib/kafka/data"
          name: "data"
        - mountPath: "/etc/slipway"
          name: "config"
          readOnly: true
        - mountPath: "/tmp"
          name: "scratch"
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: "OnRootMismatch"
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "kafka-controller"
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: "data"
      - configMap:
          name: "kafka-controller"
        name: "config"
      - emptyDir: {}
        name: "scratch"
  updateStrategy:
    type: "OnDelete"
