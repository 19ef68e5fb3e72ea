---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/component: "zookeeper"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "zookeeper"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.4"
    slipway.dev/cluster: "kafka"
  name: "kafka-zookeeper"
  namespace: "kafka"
data:
  kafka-zookeeper-0.cfg: |
    dataDir=/data/zookeeper
    clientPort=2181
    server.1=0.0.0.0:2888:3888
    server.2=kafka-zookeeper-1.kafka-zookeeper.kafka.svc.cluster.local:2888:3888
    server.3=kafka-zookeeper-2.kafka-zookeeper.kafka.svc.cluster.local:2888:3888
    standaloneEnabled=false
    tickTime=2000
    initLimit=10
    syncLimit=5
    autopurge.purgeInterval=1
    autopurge.snapRetainCount=3
    4lw.commands.whitelist=srvr,mntr,ruok,stat,isro
    admin.enableServer=false
    electionPortBindRetry=0
  kafka-zookeeper-0.myid: |
    1
  kafka-zookeeper-1.cfg: |
    dataDir=/data/zookeeper
    clientPort=2181
    server.1=kafka-zookeeper-0.kafka-zookeeper.kafka.svc.cluster.local:2888:3888
    server.2=0.0.0.0:2888:3888
    server.3=kafka-zookeeper-2.kafka-zookeeper.kafka.svc.cluster.local:2888:3888
    standaloneEnabled=false
    tickTime=2000
    initLimit=10
    syncLimit=5
    autopurge.purgeInterval=1
    autopurge.snapRetainCount=3
    4lw.commands.whitelist=srvr,mntr,ruok,stat,isro
    admin.enableServer=false
    electionPortBindRetry=0
  kafka-zookeeper-1.myid: |
    2
  kafka-zookeeper-2.cfg: |
    dataDir=/data/zookeeper
    clientPort=2181
    server.1=kafka-zookeeper-0.kafka-zookeeper.kafka.svc.cluster.local:2888:3888
    server.2=kafka-zookeeper-1.kafka-zookeeper.kafka.svc.cluster.local:2888:3888
    server.3=0.0.0.0:2888:3888
    standaloneEnabled=false
    tickTime=2000
    initLimit=10
    syncLimit=5
    autopurge.purgeInterval=1
    autopurge.snapRetainCount=3
    4lw.commands.whitelist=srvr,mntr,ruok,stat,isro
    admin.enableServer=false
    electionPortBindRetry=0
  kafka-zookeeper-2.myid: |
    3
  logback.xml: |
    <configuration>
      <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <pattern>%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n</pattern>
        </encoder>
      </appender>
      <logger name="org.apache.zookeeper.server.NIOServerCnxn" level="WARN"/>
      <root level="INFO">
        <appender-ref ref="CONSOLE"/>
      </root>
    </configuration>
