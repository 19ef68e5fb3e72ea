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
    listeners=CLIENT://:9092,INTERNAL://:9093
    advertised.listeners=CLIENT://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=kafka-zookeeper-0.kafka-zookeeper.zookeeper.svc.cluster.local:2181,kafka-zookeeper-1.kafka-zookeeper.zookeeper.svc.cluster.local:2181,kafka-zookeeper-2.kafka-zookeeper.zookeeper.svc.cluster.local:2181
    log.dirs=/var/lib/kafka/data/logs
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
    listeners=CLIENT://:9092,INTERNAL://:9093
    advertised.listeners=CLIENT://kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=kafka-zookeeper-0.kafka-zookeeper.zookeeper.svc.cluster.local:2181,kafka-zookeeper-1.kafka-zookeeper.zookeeper.svc.cluster.local:2181,kafka-zookeeper-2.kafka-zookeeper.zookeeper.svc.cluster.local:2181
    log.dirs=/var/lib/kafka/data/logs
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
    listeners=CLIENT://:9092,INTERNAL://:9093
    advertised.listeners=CLIENT://kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-2.kafka-broker.kafka.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=kafka-zookeeper-0.kafka-zookeeper.zookeeper.svc.cluster.local:2181,kafka-zookeeper-1.kafka-zookeeper.zookeeper.svc.cluster.local:2181,kafka-zookeeper-2.kafka-zookeeper.zookeeper.svc.cluster.local:2181
    log.dirs=/var/lib/kafka/data/logs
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
