---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "tiny"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "tiny"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "tiny"
  name: "tiny-broker"
  namespace: "tiny"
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
  tiny-broker-0.properties: |
    broker.id=0
    broker.id.generation.enable=false
    listeners=CLIENT://:9092,INTERNAL://:9093
    advertised.listeners=CLIENT://tiny-broker-0.tiny-broker.tiny.svc.cluster.local:9092,INTERNAL://tiny-broker-0.tiny-broker.tiny.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=tiny-zookeeper-0.tiny-zookeeper.tiny.svc.cluster.local:2181
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=1
    min.insync.replicas=1
    offsets.topic.replication.factor=1
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
    zookeeper.connection.timeout.ms=120000
    replica.fetch.backoff.ms=500
