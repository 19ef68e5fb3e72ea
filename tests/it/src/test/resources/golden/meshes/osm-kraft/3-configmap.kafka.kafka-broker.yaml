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
    exec "$@"
