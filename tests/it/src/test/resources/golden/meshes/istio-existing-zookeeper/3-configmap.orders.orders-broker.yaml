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
    broker.id=0
    broker.id.generation.enable=false
    listeners=CLIENT://:9092,INTERNAL://:9093
    advertised.listeners=CLIENT://orders-broker-0.orders-broker.orders.svc.cluster.local:9092,INTERNAL://orders-broker-0.orders-broker.orders.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=zk-0.zk:2181,zk-1.zk:2181/orders
    log.dirs=/var/lib/kafka/data/logs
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
    listeners=CLIENT://:9092,INTERNAL://:9093
    advertised.listeners=CLIENT://orders-broker-1.orders-broker.orders.svc.cluster.local:9092,INTERNAL://orders-broker-1.orders-broker.orders.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=zk-0.zk:2181,zk-1.zk:2181/orders
    log.dirs=/var/lib/kafka/data/logs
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
    listeners=CLIENT://:9092,INTERNAL://:9093
    advertised.listeners=CLIENT://orders-broker-2.orders-broker.orders.svc.cluster.local:9092,INTERNAL://orders-broker-2.orders-broker.orders.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=zk-0.zk:2181,zk-1.zk:2181/orders
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    zookeeper.connection.timeout.ms=120000
    replica.fetch.backoff.ms=500
