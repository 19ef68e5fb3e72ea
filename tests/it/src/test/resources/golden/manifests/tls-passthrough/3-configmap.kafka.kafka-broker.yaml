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
    process.roles=broker,controller
    node.id=7
    listeners=CLIENT://:9092,INTERNAL://:9093,GATEWAY://:9094,INGRESS://:9095,ROUTER://:9096,CONTROLLER://:9090
    advertised.listeners=CLIENT://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9093,GATEWAY://b7.a.example.com:9443,INGRESS://b7.b.example.com:443,ROUTER://b7.c.example.com:443
    listener.security.protocol.map=CLIENT:SSL,INTERNAL:SSL,GATEWAY:SSL,INGRESS:SSL,ROUTER:SSL,CONTROLLER:SSL
    inter.broker.listener.name=INTERNAL
    ssl.keystore.type=PEM
    ssl.keystore.location=/etc/slipway-tls/slipway-node.pem
    ssl.truststore.type=PEM
    ssl.truststore.location=/etc/slipway-tls/trusted.crt
    ssl.allow.dn.changes=true
    ssl.allow.san.changes=true
    ssl.client.auth=required
    ssl.principal.mapping.rules=RULE:^CN=([^,]+)$/$1/
    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
    super.users=User:slipway;User:slipway-node
    listener.name.client.ssl.keystore.location=/etc/slipway-tls/listener_client.pem
    listener.name.gateway.ssl.keystore.location=/etc/slipway-tls/listener_gateway.pem
    listener.name.ingress.ssl.keystore.location=/etc/slipway-tls/listener_ingress.pem
    listener.name.router.ssl.keystore.location=/etc/slipway-tls/listener_router.pem
    controller.quorum.bootstrap.servers=kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9090,kafka-broker.kafka.svc.cluster.local:9090
    controller.listener.names=CONTROLLER
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=1
    min.insync.replicas=1
    offsets.topic.replication.factor=1
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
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
    7@kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9090:00007EVBNTcwNTJENDM2Qg,8@kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9090:00008EVBNTcwNTJENDM2Qg,9@kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9090:00009EVBNTcwNTJENDM2Qg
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
    exec "$@"
