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
    zookeeper.connect=kafka-zookeeper-0.kafka-zookeeper.kafka.svc.cluster.local:2181,kafka-zookeeper-1.kafka-zookeeper.kafka.svc.cluster.local:2181,kafka-zookeeper-2.kafka-zookeeper.kafka.svc.cluster.local:2181
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=2
    min.insync.replicas=1
    offsets.topic.replication.factor=2
    transaction.state.log.replication.factor=2
    transaction.state.log.min.isr=1
    zookeeper.connection.timeout.ms=120000
    replica.fetch.backoff.ms=500
  kafka-broker-1.properties: |
    broker.id=1
    broker.id.generation.enable=false
    listeners=CLIENT://:9092,INTERNAL://:9093
    advertised.listeners=CLIENT://kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-1.kafka-broker.kafka.svc.cluster.local:9093
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    zookeeper.connect=kafka-zookeeper-0.kafka-zookeeper.kafka.svc.cluster.local:2181,kafka-zookeeper-1.kafka-zookeeper.kafka.svc.cluster.local:2181,kafka-zookeeper-2.kafka-zookeeper.kafka.svc.cluster.local:2181
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=2
    min.insync.replicas=1
    offsets.topic.replication.factor=2
    transaction.state.log.replication.factor=2
    transaction.state.log.min.isr=1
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
  start.sh: |
    # start.sh <program> <argument>...: runs a node.
    set -eu
    read -r -d '' user < <(tr -d '\r' < /etc/jmx-login/username) || :
    read -r -d '' password < <(tr -d '\r' < /etc/jmx-login/password) || :
    refused=$(LC_ALL=C; printf %s "${user//[]!-9;<>-[^-~]/}")
    case $user in [#!]*) refused=${user:0:1} ;; esac
    if [ -z "$user" ] || [ -n "$refused" ]; then
      echo "ERROR The user name in the Secret for JMX is ${user@Q}${refused:+, with ${refused@Q}} (expected: ASCII without blanks, ':', '=' and '\', and neither '#' nor '!' at the beginning)"
      exit 1
    fi
    if [[ $password == *[[:space:]]* ]]; then
      salt=$(head -c 24 /dev/urandom | base64)
      hash=$(printf %s "$salt$password" | sha512sum | sed 's/ .*//; s/../\\x&/g')
      password="$(printf %s "$salt" | base64 -w 0) $(printf "$hash" | base64 -w 0) SHA-512"
    fi
    (umask 077; printf '%s\n' "$user $password" > /tmp/jmx.password)
    echo "$user readonly" > /tmp/jmx.access
    port=$((31550 + ${POD_NAME##*-}))
    case ${POD_NAME##*-} in 0) host='a.example.com';; 1) host='b';; esac
    export SERVER_OPTS="${SERVER_OPTS:-} -Djava.rmi.server.hostname=$host -Dcom.sun.management.jmxremote.port=$port -Dcom.sun.management.jmxremote.rmi.port=$port -Dcom.sun.management.jmxremote.ssl=false -Dcom.sun.management.jmxremote.authenticate=true -Dcom.sun.management.jmxremote.password.file=/tmp/jmx.password -Dcom.sun.management.jmxremote.access.file=/tmp/jmx.access"
    export KAFKA_OPTS="${KAFKA_OPTS:-} ${SERVER_OPTS:-}"
    exec "$@"
