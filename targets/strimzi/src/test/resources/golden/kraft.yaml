# Cluster 'orders' for the Strimzi operator, rendered by Slipway.
# The deletion of a KafkaTopic deletes its topic with all records.
---
apiVersion: "kafka.strimzi.io/v1"
kind: "Kafka"
metadata:
  annotations:
    contact: "shop@example.com"
    slipway.dev/topology: "dedicated controllers [50, 51, 52], brokers from 100"
  labels:
    app.kubernetes.io/managed-by: "slipway"
    owner: "shop"
  name: "orders"
  namespace: "platform"
spec:
  kafka:
    version: "4.2.1"
    image: "example.com/strimzi/kafka:4.2.1"
    listeners:
    - name: "client"
      port: 9192
      type: "internal"
      tls: true
      authentication:
        type: "tls"
    - name: "internal"
      port: 9193
      type: "internal"
      tls: true
      authentication:
        type: "tls"
    - name: "nodes"
      port: 9200
      type: "nodeport"
      tls: true
      authentication:
        type: "scram-sha-512"
      configuration:
        preferredNodePortAddressType: "InternalIP"
        brokers:
        - broker: 100
          nodePort: 31000
        - broker: 101
          nodePort: 31001
        - broker: 102
          nodePort: 31002
    - name: "lb"
      port: 9201
      type: "loadbalancer"
      tls: true
      authentication:
        type: "scram-sha-512"
      configuration:
        brokerCertChainAndKey:
          secretName: "public"
          certificate: "tls.crt"
          key: "tls.key"
        bootstrap:
          alternativeNames:
          - "orders.example.com"
        createBootstrapService: false
        class: "example.com/own"
        loadBalancerSourceRanges:
        - "10.0.0.0/8"
        externalTrafficPolicy: "Local"
        allocateLoadBalancerNodePorts: false
        brokers:
        - broker: 100
          loadBalancerIP: "192.0.2.1"
          annotations:
            tier: "internal"
        - broker: 101
          loadBalancerIP: "192.0.2.2"
          annotations:
            tier: "internal"
        - broker: 102
          loadBalancerIP: "192.0.2.3"
          annotations:
            tier: "internal"
    - name: "proxy"
      port: 9094
      type: "cluster-ip"
      tls: false
      authentication:
        type: "scram-sha-512"
      configuration:
        brokers:
        - broker: 100
          advertisedHost: "kafka.example.com"
          advertisedPort: 19092
        - broker: 101
          advertisedHost: "kafka.example.com"
          advertisedPort: 19093
        - broker: 102
          advertisedHost: "kafka.example.com"
          advertisedPort: 19094
    authorization:
      type: "simple"
      superUsers:
      - "CN=orders-slipway-tls"
      - "orders-slipway-scram"
    config:
      default.replication.factor: "3"
      log.retention.ms: "7200000"
      min.insync.replicas: "2"
      offsets.topic.replication.factor: "3"
      replica.fetch.backoff.ms: "500"
      replica.selector.class: "org.apache.kafka.common.replica.RackAwareReplicaSelector"
      share.coordinator.state.topic.min.isr: "2"
      share.coordinator.state.topic.replication.factor: "3"
      transaction.state.log.min.isr: "2"
      transaction.state.log.replication.factor: "3"
    rack:
      topologyKey: "topology.kubernetes.io/zone"
    livenessProbe:
      failureThreshold: 18
    metricsConfig:
      type: "jmxPrometheusExporter"
      valueFrom:
        configMapKeyRef:
          name: "orders-slipway-metrics"
          key: "kafka.yml"
  entityOperator:
    topicOperator:
      resources:
        requests:
          cpu: "100m"
      livenessProbe:
        failureThreshold: 18
    userOperator:
      resources:
        requests:
          cpu: "100m"
      livenessProbe:
        failureThreshold: 18
    template:
      topicOperatorContainer:
        env:
        - name: "STRIMZI_MAX_QUEUE_SIZE"
          value: "100000"
      userOperatorContainer:
        env:
        - name: "STRIMZI_WORK_QUEUE_SIZE"
          value: "100000"
      pod:
        imagePullSecrets:
        - name: "registry"
  kafkaExporter:
    image: "example.com/strimzi/kafka:4.2.1"
    groupRegex: "shop-.*"
    topicRegex: "payments"
    template:
      pod:
        imagePullSecrets:
        - name: "registry"
---
apiVersion: "kafka.strimzi.io/v1"
kind: "KafkaNodePool"
metadata:
  annotations:
    contact: "shop@example.com"
    strimzi.io/next-node-ids: "[100-102]"
  labels:
    app.kubernetes.io/managed-by: "slipway"
    owner: "shop"
    strimzi.io/cluster: "orders"
  name: "orders-broker"
  namespace: "platform"
spec:
  roles:
  - "broker"
  replicas: 3
  storage:
    type: "jbod"
    volumes:
    - type: "persistent-claim"
      size: "10Gi"
      class: "fast"
      deleteClaim: false
      id: 0
  resources:
    requests:
      memory: "1536Mi"
      cpu: "500m"
    limits:
      memory: "2Gi"
      cpu: "2"
  jvmOptions:
    -Xms: "1024m"
    -Xmx: "1024m"
  template:
    pod:
      metadata:
        labels:
          team: "shop"
        annotations:
          contact: "shop@example.com"
          note: "a: b"
      imagePullSecrets:
      - name: "registry"
      securityContext:
        runAsUser: 2000
        runAsGroup: 3000
        fsGroup: 3000
      priorityClassName: "high"
      terminationGracePeriodSeconds: 600
      volumes:
      - name: "mount-0"
        configMap:
          name: "rules"
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: "disk"
                operator: "In"
                values:
                - "ssd"
              - key: "pool"
                operator: "NotIn"
                values:
                - "spot"
                - "gpu"
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                strimzi.io/cluster: "orders"
                strimzi.io/pool-name: "orders-broker"
            topologyKey: "kubernetes.io/hostname"
      tolerations:
      - key: "dedicated"
        operator: "Equal"
        value: "kafka"
        effect: "NoSchedule"
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "DoNotSchedule"
        labelSelector:
          matchLabels:
            strimzi.io/cluster: "orders"
            strimzi.io/pool-name: "orders-broker"
        minDomains: 3
    kafkaContainer:
      env:
      - name: "GREETING"
        value: "$$(HOME)"
      - name: "TOKEN"
        valueFrom:
          secretKeyRef:
            name: "tokens"
            key: "kafka"
      volumeMounts:
      - name: "mount-0"
        mountPath: "/mnt/rules"
        readOnly: true
    persistentVolumeClaim:
      metadata:
        annotations:
          slipway.dev/topology: "dedicated controllers [50, 51, 52], brokers from\
            \ 100"
          slipway.dev/brokers: "3"
          slipway.dev/secured: "true"
          backup: "daily"
---
apiVersion: "kafka.strimzi.io/v1"
kind: "KafkaNodePool"
metadata:
  annotations:
    contact: "shop@example.com"
    strimzi.io/next-node-ids: "[50-52]"
  labels:
    app.kubernetes.io/managed-by: "slipway"
    owner: "shop"
    strimzi.io/cluster: "orders"
  name: "orders-controller"
  namespace: "platform"
spec:
  roles:
  - "controller"
  replicas: 3
  storage:
    type: "jbod"
    volumes:
    - type: "persistent-claim"
      size: "10Gi"
      class: "fast"
      deleteClaim: false
      id: 0
  resources:
    requests:
      memory: "1536Mi"
      cpu: "500m"
    limits:
      memory: "2Gi"
      cpu: "2"
  jvmOptions:
    -Xms: "1024m"
    -Xmx: "1024m"
  template:
    pod:
      metadata:
        labels:
          team: "shop"
        annotations:
          contact: "shop@example.com"
          note: "a: b"
      imagePullSecrets:
      - name: "registry"
      securityContext:
        runAsGroup: 3000
        fsGroup: 3000
      priorityClassName: "high"
      terminationGracePeriodSeconds: 600
      volumes:
      - name: "mount-0"
        configMap:
          name: "rules"
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: "disk"
                operator: "In"
                values:
                - "ssd"
              - key: "pool"
                operator: "NotIn"
                values:
                - "spot"
                - "gpu"
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                strimzi.io/cluster: "orders"
                strimzi.io/pool-name: "orders-controller"
            topologyKey: "kubernetes.io/hostname"
      tolerations:
      - key: "dedicated"
        operator: "Equal"
        value: "kafka"
        effect: "NoSchedule"
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "DoNotSchedule"
        labelSelector:
          matchLabels:
            strimzi.io/cluster: "orders"
            strimzi.io/pool-name: "orders-controller"
        minDomains: 3
    kafkaContainer:
      env:
      - name: "GREETING"
        value: "$$(HOME)"
      - name: "TOKEN"
        valueFrom:
          secretKeyRef:
            name: "tokens"
            key: "kafka"
      volumeMounts:
      - name: "mount-0"
        mountPath: "/mnt/rules"
        readOnly: true
    persistentVolumeClaim:
      metadata:
        annotations:
          slipway.dev/topology: "dedicated controllers [50, 51, 52], brokers from\
            \ 100"
          backup: "daily"
---
apiVersion: "kafka.strimzi.io/v1"
kind: "KafkaTopic"
metadata:
  annotations:
    contact: "shop@example.com"
  labels:
    app.kubernetes.io/managed-by: "slipway"
    owner: "shop"
    strimzi.io/cluster: "orders"
  name: "orders-audit-log-ce4d68d8-73d1-37d1-b709-01a8f43d151f"
  namespace: "platform"
spec:
  topicName: "Audit_Log"
  partitions: 1
---
apiVersion: "kafka.strimzi.io/v1"
kind: "KafkaTopic"
metadata:
  annotations:
    contact: "shop@example.com"
  labels:
    app.kubernetes.io/managed-by: "slipway"
    owner: "shop"
    strimzi.io/cluster: "orders"
  name: "orders.payments"
  namespace: "platform"
spec:
  topicName: "payments"
  partitions: 6
  replicas: 3
  config:
    cleanup.policy: "compact"
---
apiVersion: "kafka.strimzi.io/v1"
kind: "KafkaUser"
metadata:
  annotations:
    contact: "shop@example.com"
  labels:
    app.kubernetes.io/managed-by: "slipway"
    owner: "shop"
    strimzi.io/cluster: "orders"
  name: "checkout"
  namespace: "platform"
spec:
  authentication:
    type: "scram-sha-512"
    password:
      valueFrom:
        secretKeyRef:
          name: "passwords"
          key: "checkout"
  authorization:
    type: "simple"
    acls:
    - resource:
        type: "topic"
        name: "payments"
        patternType: "literal"
      operations:
      - "Create"
      - "Write"
    - resource:
        type: "topic"
        name: "audit-"
        patternType: "prefix"
      operations:
      - "Read"
    - resource:
        type: "group"
        name: "checkout"
        patternType: "literal"
      operations:
      - "Read"
    - resource:
        type: "transactionalId"
        name: "checkout-"
        patternType: "prefix"
      operations:
      - "Write"
    - resource:
        type: "topic"
        name: "totals-"
        patternType: "prefix"
      operations:
      - "All"
    - resource:
        type: "group"
        name: "totals"
        patternType: "literal"
      operations:
      - "All"
    - resource:
        type: "transactionalId"
        name: "totals-"
        patternType: "prefix"
      operations:
      - "All"
    - type: "deny"
      resource:
        type: "topic"
        name: "secret-"
        patternType: "prefix"
      host: "192.0.2.9"
      operations:
      - "Read"
      - "Write"
    - resource:
        type: "cluster"
      operations:
      - "DescribeConfigs"
  quotas:
    producerByteRate: 1048576
    consumerByteRate: 2097152
    requestPercentage: 50
---
apiVersion: "kafka.strimzi.io/v1"
kind: "KafkaUser"
metadata:
  annotations:
    contact: "shop@example.com"
  labels:
    app.kubernetes.io/managed-by: "slipway"
    owner: "shop"
    strimzi.io/cluster: "orders"
  name: "operations"
  namespace: "platform"
spec:
  authentication:
    type: "tls"
  authorization:
    type: "simple"
    acls:
    - resource:
        type: "topic"
        name: "*"
        patternType: "literal"
      operations:
      - "All"
    - resource:
        type: "group"
        name: "*"
        patternType: "literal"
      operations:
      - "All"
    - resource:
        type: "transactionalId"
        name: "*"
        patternType: "literal"
      operations:
      - "All"
    - resource:
        type: "cluster"
      operations:
      - "All"
---
apiVersion: "kafka.strimzi.io/v1"
kind: "KafkaUser"
metadata:
  annotations:
    contact: "shop@example.com"
  labels:
    app.kubernetes.io/managed-by: "slipway"
    owner: "shop"
    strimzi.io/cluster: "orders"
  name: "orders-slipway-scram"
  namespace: "platform"
spec:
  authentication:
    type: "scram-sha-512"
---
apiVersion: "kafka.strimzi.io/v1"
kind: "KafkaUser"
metadata:
  annotations:
    contact: "shop@example.com"
  labels:
    app.kubernetes.io/managed-by: "slipway"
    owner: "shop"
    strimzi.io/cluster: "orders"
  name: "orders-slipway-tls"
  namespace: "platform"
spec:
  authentication:
    type: "tls"
