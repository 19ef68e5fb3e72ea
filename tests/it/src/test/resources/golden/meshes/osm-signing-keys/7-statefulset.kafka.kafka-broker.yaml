---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-broker"
  namespace: "kafka"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "broker"
      slipway.dev/cluster: "kafka"
  serviceName: "kafka-broker"
  template:
    metadata:
      annotations:
        slipway.dev/ca-generations: "1"
        slipway.dev/mesh: "osm"
        slipway.dev/config-hash: "511167c42ce8"
        slipway.dev/node-hashes: "kafka-broker-0=511167c42ce8"
        slipway.dev/dynamic-settings: "min.insync.replicas"
        slipway.dev/start-settings: "44136fa355b3"
      labels:
        app.kubernetes.io/component: "broker"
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
                  app.kubernetes.io/component: "broker"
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
            \ -XX:+ExitOnOutOfMemoryError -javaagent:/etc/slipway/slipway-agent.jar\
            \ -Dsun.net.inetaddr.ttl=5 -Dsun.net.inetaddr.negative.ttl=0"
        - name: "LOG_DIR"
          value: "/tmp/logs"
        - name: "SLIPWAY_GRACE_SECONDS"
          value: "120"
        - name: "KAFKA_JMX_OPTS"
          value: "-Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false"
        - name: "KAFKA_HEAP_OPTS"
          value: "-XX:MaxRAMPercentage=50 -XX:ErgoHeapSizeLimit=1g"
        image: "docker.io/apache/kafka:3.9.2"
        imagePullPolicy: "IfNotPresent"
        name: "broker"
        ports:
        - containerPort: 9092
          name: "tcp-client"
          protocol: "TCP"
        - containerPort: 9093
          name: "tcp-internal"
          protocol: "TCP"
        - containerPort: 9100
          name: "tcp-sso0"
          protocol: "TCP"
        - containerPort: 9101
          name: "tcp-sso1"
          protocol: "TCP"
        - containerPort: 9102
          name: "tcp-sso2"
          protocol: "TCP"
        - containerPort: 9090
          name: "tcp-controller"
          protocol: "TCP"
        readinessProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "ask() { exec 3<>/dev/tcp/localhost/9092 || { why='nobody listens at\
              \ port 9092'; return 1; }; printf '\\0\\0\\0\\012\\0\\022\\0\\0\\0\\\
              0\\0\\0\\377\\377' >&3; why='it does not answer'; IFS= read -r -d ''\
              \ -t 3 zero <&3; }; until ask 2>/dev/null; do ((SECONDS <= 5)) || {\
              \ echo \"$why\"; exit 1; }; sleep 0.2; done"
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
            - "ask() { exec 3<>/dev/tcp/localhost/9092 || { why='nobody listens at\
              \ port 9092'; return 1; }; printf '\\0\\0\\0\\012\\0\\022\\0\\0\\0\\\
              0\\0\\0\\377\\377' >&3; why='it does not answer'; IFS= read -r -d ''\
              \ -t 3 zero <&3; }; until ask 2>/dev/null; do ((SECONDS <= 5)) || {\
              \ echo \"$why\"; exit 1; }; sleep 0.2; done"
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
        - mountPath: "/etc/slipway-tls"
          name: "slipway-tls"
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: "OnRootMismatch"
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "kafka-broker"
      terminationGracePeriodSeconds: 120
      volumes:
      - name: "config"
        secret:
          secretName: "kafka-broker"
      - emptyDir: {}
        name: "scratch"
      - name: "slipway-tls"
        secret:
          defaultMode: 288
          secretName: "kafka-kafka-tls"
  updateStrategy:
    type: "OnDelete"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      annotations:
        slipway.dev/cluster-id: "MkU3OEVBNTcwNTJENDM2Qg"
        slipway.dev/quorum: "dynamic"
      labels:
        app.kubernetes.io/component: "broker"
        slipway.dev/cluster: "kafka"
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "8Gi"
