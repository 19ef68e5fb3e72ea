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
    broker.id=0
    broker.id.generation.enable=false
    listeners=CLIENT://:9092,INTERNAL://:9093,EXTERNAL://:9094
    advertised.listeners=CLIENT://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9093,EXTERNAL://${slipway:SLIPWAY_MACHINE}:31980
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=kafka-zookeeper-0.kafka-zookeeper.kafka.svc.cluster.local:2181,kafka-zookeeper-1.kafka-zookeeper.kafka.svc.cluster.local:2181,kafka-zookeeper-2.kafka-zookeeper.kafka.svc.cluster.local:2181
    log.dirs=/var/lib/kafka/data/logs
    config.providers=slipway
    config.providers.slipway.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
    config.providers.slipway.param.allowlist.pattern=SLIPWAY_MACHINE
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    zookeeper.connection.timeout.ms=120000
    replica.fetch.backoff.ms=500
  kafka-broker-1.properties: |
    broker.id=1
    broker.id.generation.enable=false
    listeners=CLIENT://:9092,INTERNAL://:9093,EXTERNAL://:9094
    advertised.listeners=CLIENT://kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9093,EXTERNAL://${slipway:SLIPWAY_MACHINE}:31980
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=kafka-zookeeper-0.kafka-zookeeper.kafka.svc.cluster.local:2181,kafka-zookeeper-1.kafka-zookeeper.kafka.svc.cluster.local:2181,kafka-zookeeper-2.kafka-zookeeper.kafka.svc.cluster.local:2181
    log.dirs=/var/lib/kafka/data/logs
    config.providers=slipway
    config.providers.slipway.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
    config.providers.slipway.param.allowlist.pattern=SLIPWAY_MACHINE
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    zookeeper.connection.timeout.ms=120000
    replica.fetch.backoff.ms=500
  kafka-broker-2.properties: |
    broker.id=2
    broker.id.generation.enable=false
    listeners=CLIENT://:9092,INTERNAL://:9093,EXTERNAL://:9094
    advertised.listeners=CLIENT://kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9093,EXTERNAL://${slipway:SLIPWAY_MACHINE}:31980
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=kafka-zookeeper-0.kafka-zookeeper.kafka.svc.cluster.local:2181,kafka-zookeeper-1.kafka-zookeeper.kafka.svc.cluster.local:2181,kafka-zookeeper-2.kafka-zookeeper.kafka.svc.cluster.local:2181
    log.dirs=/var/lib/kafka/data/logs
    config.providers=slipway
    config.providers.slipway.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
    config.providers.slipway.param.allowlist.pattern=SLIPWAY_MACHINE
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    zookeeper.connection.timeout.ms=120000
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
    log4j.logger.kafka.Kafka$=INFO, refusal
    log4j.appender.refusal=org.apache.log4j.FileAppender
    log4j.appender.refusal.File=/tmp/refusal.log
    log4j.appender.refusal.Append=false
    log4j.appender.refusal.Threshold=ERROR
    log4j.appender.refusal.layout=org.apache.log4j.PatternLayout
    log4j.appender.refusal.layout.ConversionPattern=[%d] %p %m (%c)%n
  start.sh: |
    # start.sh <seconds> <program> <argument>...: runs a broker, again for so long as it is refused
    # because of an earlier registration, which ends with its session.
    again=$((SECONDS + $1))
    shift
    stopping=
    trap 'stopping=1; kill -TERM "$broker"' TERM INT
    while :; do
      rm -f /tmp/refusal.log
      "$@" &
      broker=$!
      # A signal ends the wait before the broker has ended.
      while wait "$broker"; status=$?; kill -0 "$broker" 2>/dev/null; do :; done
      if [ -n "$stopping" ] || [ "$SECONDS" -ge "$again" ] ||
        ! grep -qsE 'already registered by broker|NodeExists' /tmp/refusal.log; then
        exit "$status"
      fi
      echo "An earlier registration of this broker, or of this address, has not ended: starting again"
    done
