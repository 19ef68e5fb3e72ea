---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "orders"
  name: "orders-broker"
  namespace: "orders"
binaryData:
  slipway-agent.jar: "AAAA"
data:
  log4j.properties: |
    log4j.rootLogger=INFO, stdout
    log4j.appender.stdout=org.apache.log4j.ConsoleAppender
    log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
    log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
    log4j.logger.org.apache.kafka=INFO
    log4j.logger.kafka=INFO
    log4j.logger.kafka.network.RequestChannel$=WARN
    log4j.logger.kafka.request.logger=WARN
    log4j.logger.org.apache.zookeeper=INFO
    log4j.logger.state.change.logger=INFO
  orders-broker-0.properties: |
    process.roles=broker
    node.id=0
    listeners=CLIENT://:9092,INTERNAL://:9093,EXTERNAL://:9094
    advertised.listeners=CLIENT://orders-broker-0.orders-broker.orders.svc.cluster.local:9092,INTERNAL://orders-broker-0.orders-broker.orders.svc.cluster.local:9093,EXTERNAL://${slipway:SLIPWAY_MACHINE}:9094
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    controller.quorum.bootstrap.servers=orders-controller-0.orders-controller.orders.svc.cluster.local:9090,orders-controller-1.orders-controller.orders.svc.cluster.local:9090,orders-controller-2.orders-controller.orders.svc.cluster.local:9090,orders-controller.orders.svc.cluster.local:9090
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data/logs
    config.providers=slipway
    config.providers.slipway.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
    config.providers.slipway.param.allowlist.pattern=SLIPWAY_MACHINE
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    replica.fetch.backoff.ms=500
  orders-broker-1.properties: |
    process.roles=broker
    node.id=1
    listeners=CLIENT://:9092,INTERNAL://:9093,EXTERNAL://:9094
    advertised.listeners=CLIENT://orders-broker-1.orders-broker.orders.svc.cluster.local:9092,INTERNAL://orders-broker-1.orders-broker.orders.svc.cluster.local:9093,EXTERNAL://${slipway:SLIPWAY_MACHINE}:9094
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    controller.quorum.bootstrap.servers=orders-controller-0.orders-controller.orders.svc.cluster.local:9090,orders-controller-1.orders-controller.orders.svc.cluster.local:9090,orders-controller-2.orders-controller.orders.svc.cluster.local:9090,orders-controller.orders.svc.cluster.local:9090
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data/logs
    config.providers=slipway
    config.providers.slipway.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
    config.providers.slipway.param.allowlist.pattern=SLIPWAY_MACHINE
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    replica.fetch.backoff.ms=500
  orders-broker-2.properties: |
    process.roles=broker
    node.id=2
    listeners=CLIENT://:9092,INTERNAL://:9093,EXTERNAL://:9094
    advertised.listeners=CLIENT://orders-broker-2.orders-broker.orders.svc.cluster.local:9092,INTERNAL://orders-broker-2.orders-broker.orders.svc.cluster.local:9093,EXTERNAL://${slipway:SLIPWAY_MACHINE}:9094
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    controller.quorum.bootstrap.servers=orders-controller-0.orders-controller.orders.svc.cluster.local:9090,orders-controller-1.orders-controller.orders.svc.cluster.local:9090,orders-controller-2.orders-controller.orders.svc.cluster.local:9090,orders-controller.orders.svc.cluster.local:9090
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data/logs
    config.providers=slipway
    config.providers.slipway.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
    config.providers.slipway.param.allowlist.pattern=SLIPWAY_MACHINE
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    replica.fetch.backoff.ms=500
  start.sh: |
    # start.sh <cluster id> <folder> <program> <settings> <argument>...: runs a node of Kafka without
    # ZooKeeper, whose folder must bear the cluster's id; what bears one already is left as it is.
    set -eu
    id=$1 marks=$2/meta.properties
    shift 2
    if [ ! -e "$marks" ]; then
      # Until an upgrade is finalized, the former version of Kafka must be able to read the folder.
      release=$(cat /etc/slipway/release-version 2>/dev/null || :)
      KAFKA_JVM_PERFORMANCE_OPTS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' \
        "${1%/*}/kafka-storage.sh" format --cluster-id "$id" --config "$2" ${release:+--release-version "$release"}
    elif ! grep -qxF "cluster.id=$id" "$marks"; then
      echo "ERROR The volume holds the data of another cluster: $(grep cluster.id "$marks") (expected: $id)"
      exit 1
    fi
    exec "$@"
