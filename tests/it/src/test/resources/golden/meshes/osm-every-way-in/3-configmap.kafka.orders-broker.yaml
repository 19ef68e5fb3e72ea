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
    log4j.logger.kafka.Kafka$=INFO, refusal
    log4j.appender.refusal=org.apache.log4j.FileAppender
    log4j.appender.refusal.File=/tmp/refusal.log
    log4j.appender.refusal.Append=false
    log4j.appender.refusal.Threshold=ERROR
    log4j.appender.refusal.layout=org.apache.log4j.PatternLayout
    log4j.appender.refusal.layout.ConversionPattern=[%d] %p %m (%c)%n
  orders-broker-0.properties: |
    broker.id=0
    broker.id.generation.enable=false
    listeners=CLIENT://:9092,INTERNAL://:9093,BALANCED://:9094,MACHINE://:9095,SHARED://:9096,ROUTED://:9097,NAMES://:9098,PROXIED://:9099,LOCAL://:9100
    advertised.listeners=CLIENT://orders-broker-0.orders-broker.kafka.svc.cluster.local:9092,INTERNAL://orders-broker-0.orders-broker.kafka.svc.cluster.local:9093,MACHINE://${slipway:SLIPWAY_MACHINE}:9594,SHARED://${slipway:SLIPWAY_MACHINE}:31980,ROUTED://orders-broker-0-routed.kafka.svc.cluster.local:9097,NAMES://orders-broker-0-names.apps.svc.cluster.local:9098,PROXIED://kafka.example.com:9694,LOCAL://orders-broker-0.orders-broker.kafka.svc.cluster.local:9100
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,BALANCED:PLAINTEXT,MACHINE:PLAINTEXT,SHARED:PLAINTEXT,ROUTED:PLAINTEXT,NAMES:PLAINTEXT,PROXIED:PLAINTEXT,LOCAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=orders-zookeeper-0.orders-zookeeper.zookeeper.svc.cluster.local:2181,orders-zookeeper-1.orders-zookeeper.zookeeper.svc.cluster.local:2181,orders-zookeeper-2.orders-zookeeper.zookeeper.svc.cluster.local:2181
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
  orders-broker-1.properties: |
    broker.id=1
    broker.id.generation.enable=false
    listeners=CLIENT://:9092,INTERNAL://:9093,BALANCED://:9094,MACHINE://:9095,SHARED://:9096,ROUTED://:9097,NAMES://:9098,PROXIED://:9099,LOCAL://:9100
    advertised.listeners=CLIENT://orders-broker-1.orders-broker.kafka.svc.cluster.local:9092,INTERNAL://orders-broker-1.orders-broker.kafka.svc.cluster.local:9093,MACHINE://${slipway:SLIPWAY_MACHINE}:9594,SHARED://${slipway:SLIPWAY_MACHINE}:31980,ROUTED://orders-broker-1-routed.kafka.svc.cluster.local:9097,NAMES://orders-broker-1-names.apps.svc.cluster.local:9098,PROXIED://kafka.example.com:9695,LOCAL://orders-broker-1.orders-broker.kafka.svc.cluster.local:9100
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,BALANCED:PLAINTEXT,MACHINE:PLAINTEXT,SHARED:PLAINTEXT,ROUTED:PLAINTEXT,NAMES:PLAINTEXT,PROXIED:PLAINTEXT,LOCAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=orders-zookeeper-0.orders-zookeeper.zookeeper.svc.cluster.local:2181,orders-zookeeper-1.orders-zookeeper.zookeeper.svc.cluster.local:2181,orders-zookeeper-2.orders-zookeeper.zookeeper.svc.cluster.local:2181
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
  orders-broker-2.properties: |
    broker.id=2
    broker.id.generation.enable=false
    listeners=CLIENT://:9092,INTERNAL://:9093,BALANCED://:9094,MACHINE://:9095,SHARED://:9096,ROUTED://:9097,NAMES://:9098,PROXIED://:9099,LOCAL://:9100
    advertised.listeners=CLIENT://orders-broker-2.orders-broker.kafka.svc.cluster.local:9092,INTERNAL://orders-broker-2.orders-broker.kafka.svc.cluster.local:9093,MACHINE://${slipway:SLIPWAY_MACHINE}:9594,SHARED://${slipway:SLIPWAY_MACHINE}:31980,ROUTED://orders-broker-2-routed.kafka.svc.cluster.local:9097,NAMES://orders-broker-2-names.apps.svc.cluster.local:9098,PROXIED://kafka.example.com:9696,LOCAL://orders-broker-2.orders-broker.kafka.svc.cluster.local:9100
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,BALANCED:PLAINTEXT,MACHINE:PLAINTEXT,SHARED:PLAINTEXT,ROUTED:PLAINTEXT,NAMES:PLAINTEXT,PROXIED:PLAINTEXT,LOCAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=orders-zookeeper-0.orders-zookeeper.zookeeper.svc.cluster.local:2181,orders-zookeeper-1.orders-zookeeper.zookeeper.svc.cluster.local:2181,orders-zookeeper-2.orders-zookeeper.zookeeper.svc.cluster.local:2181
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
