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
    app.kubernetes.io/version: "4.3.1"
    slipway.dev/cluster: "kafka"
  name: "kafka-broker"
  namespace: "kafka"
binaryData:
  slipway-agent.jar: "AAAA"
data:
  kafka-broker-0.properties: |
    process.roles=broker,controller
    node.id=0
    listeners=CLIENT://:9092,INTERNAL://:9093,CONTROLLER://:9090
    advertised.listeners=CLIENT://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    controller.quorum.bootstrap.servers=kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9090,kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9090,kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9090,kafka-broker.kafka.svc.cluster.local:9090
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    share.coordinator.state.topic.replication.factor=3
    share.coordinator.state.topic.min.isr=2
    replica.fetch.backoff.ms=500
  kafka-broker-1.properties: |
    process.roles=broker,controller
    node.id=1
    listeners=CLIENT://:9092,INTERNAL://:9093,CONTROLLER://:9090
    advertised.listeners=CLIENT://kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    controller.quorum.bootstrap.servers=kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9090,kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9090,kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9090,kafka-broker.kafka.svc.cluster.local:9090
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    share.coordinator.state.topic.replication.factor=3
    share.coordinator.state.topic.min.isr=2
    replica.fetch.backoff.ms=500
  kafka-broker-2.properties: |
    process.roles=broker,controller
    node.id=2
    listeners=CLIENT://:9092,INTERNAL://:9093,CONTROLLER://:9090
    advertised.listeners=CLIENT://kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    controller.quorum.bootstrap.servers=kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9090,kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9090,kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9090,kafka-broker.kafka.svc.cluster.local:9090
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    share.coordinator.state.topic.replication.factor=3
    share.coordinator.state.topic.min.isr=2
    replica.fetch.backoff.ms=500
  log4j2.properties: |
    appender.stdout.type=Console
    appender.stdout.name=stdout
    appender.stdout.layout.type=PatternLayout
    appender.stdout.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.stdout.ref=stdout
    logger.channel.name=kafka.network.RequestChannel$
    logger.channel.level=WARN
    logger.request.name=kafka.request.logger
    logger.request.level=WARN
  members: |
    0@kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9090:00000EVBNTcwNTJENDM2Qg,1@kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9090:00001EVBNTcwNTJENDM2Qg,2@kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9090:00002EVBNTcwNTJENDM2Qg
  start.sh: |
    # start.sh <cluster id> <folder> <program> <settings> <argument>...: runs a node of Kafka without
    # ZooKeeper, whose folder must bear the cluster's id; what bears one already is left as it is.
    set -eu
    id=$1 marks=$2/meta.properties
    shift 2
    if [ ! -e "$marks" ]; then
      # A controller without data is a member of the quorum only as the cluster starts first.
      node=$(sed -n 's/^node.id=//p' "$2") known=$(</etc/slipway/members) members=(--no-initial-controllers)
      if [[ ",$known" == *",$node@"* ]]; then
        if [ ! -e /etc/slipway/exempt-from-validation ] || grep -qxF "$POD_NAME" /etc/slipway/exempt-from-validation; then
          members=(--initial-controllers "$known")
        else
          mkdir -p "${marks%/*}"
          touch "${marks%/*}/rejoins"
        fi
      fi
      # Until an upgrade is finalized, the former version of Kafka must be able to read the folder.
      release=$(cat /etc/slipway/release-version 2>/dev/null || :)
      KAFKA_JVM_PERFORMANCE_OPTS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' \
        "${1%/*}/kafka-storage.sh" format --cluster-id "$id" --config "$2" "${members[@]}" ${release:+--release-version "$release"}
      # The folder keeps the id that Kafka gives it, so it is no member after a loss.
    elif ! grep -qxF "cluster.id=$id" "$marks"; then
      echo "ERROR The volume holds the data of another cluster: $(grep cluster.id "$marks") (expected: $id)"
      exit 1
    fi
    if grep -qsxF "$POD_NAME" /etc/slipway/leaving; then
      rm -f "${marks%/*}/rejoins"
    fi
    # Not for long after the loss: a controller with this setting can't leave the quorum.
    if [ -n "$(find "${marks%/*}" -name rejoins -mmin -10)" ]; then
      set -- "$@" --override controller.quorum.auto.join.enable=true
    fi
    exec "$@"
