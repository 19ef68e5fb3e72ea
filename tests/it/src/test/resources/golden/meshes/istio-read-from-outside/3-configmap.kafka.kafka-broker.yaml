---
apiVersion: "v1"
kind: "ConfigMap"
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
binaryData:
  slipway-agent.jar: "AAAA"
data:
  kafka-broker-0.properties: |
    process.roles=broker
    node.id=0
    listeners=CLIENT://:9092,INTERNAL://:9093
    advertised.listeners=CLIENT://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    controller.quorum.bootstrap.servers=kafka-controller-0.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller-1.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller-2.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller.kafka.svc.cluster.local:9090
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    replica.fetch.backoff.ms=500
  kafka-broker-1.properties: |
    process.roles=broker
    node.id=1
    listeners=CLIENT://:9092,INTERNAL://:9093
    advertised.listeners=CLIENT://kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    controller.quorum.bootstrap.servers=kafka-controller-0.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller-1.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller-2.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller.kafka.svc.cluster.local:9090
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    replica.fetch.backoff.ms=500
  kafka-broker-2.properties: |
    process.roles=broker
    node.id=2
    listeners=CLIENT://:9092,INTERNAL://:9093
    advertised.listeners=CLIENT://kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    controller.quorum.bootstrap.servers=kafka-controller-0.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller-1.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller-2.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller.kafka.svc.cluster.local:9090
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    replica.fetch.backoff.ms=500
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
    export KAFKA_OPTS="${KAFKA_OPTS:-} ${SERVER_OPTS:-}"
    exec "$@"
