---
apiVersion: "v1"
kind: "ConfigMap"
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
binaryData:
  slipway-agent.jar: "AAAA"
data:
  kafka-controller-0.properties: |
    process.roles=controller
    node.id=10000
    listeners=CONTROLLER://:9090
    listener.security.protocol.map=CONTROLLER:PLAINTEXT
    controller.quorum.bootstrap.servers=kafka-controller-0.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller-1.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller-2.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller.kafka.svc.cluster.local:9090
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    replica.fetch.backoff.ms=500
  kafka-controller-1.properties: |
    process.roles=controller
    node.id=10001
    listeners=CONTROLLER://:9090
    listener.security.protocol.map=CONTROLLER:PLAINTEXT
    controller.quorum.bootstrap.servers=kafka-controller-0.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller-1.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller-2.kafka-controller.kafka.svc.cluster.local:9090,kafka-controller.kafka.svc.cluster.local:9090
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    replica.fetch.backoff.ms=500
  kafka-controller-2.properties: |
    process.roles=controller
    node.id=10002
    listeners=CONTROLLER://:9090
    listener.security.protocol.map=CONTROLLER:PLAINTEXT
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
  members: |
    10000@kafka-controller-0.kafka-controller.kafka.svc.cluster.local:9090:10000EVBNTcwNTJENDM2Qg,10001@kafka-controller-1.kafka-controller.kafka.svc.cluster.local:9090:10001EVBNTcwNTJENDM2Qg,10002@kafka-controller-2.kafka-controller.kafka.svc.cluster.local:9090:10002EVBNTcwNTJENDM2Qg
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
    export KAFKA_OPTS="${KAFKA_OPTS:-} ${SERVER_OPTS:-}"
    exec "$@"
