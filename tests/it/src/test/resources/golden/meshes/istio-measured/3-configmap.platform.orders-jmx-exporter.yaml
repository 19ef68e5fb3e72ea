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
  name: "orders-jmx-exporter"
  namespace: "platform"
data:
  rules.yml: |
    includeObjectNames:
    - kafka.server:type=ReplicaManager,name=PartitionCount,*
    - kafka.server:type=ReplicaManager,name=LeaderCount,*
    - kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions,*
    - kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount,*
    - kafka.server:type=ReplicaManager,name=IsrShrinksPerSec,*
    - kafka.server:type=ReplicaManager,name=IsrExpandsPerSec,*
    - kafka.controller:type=KafkaController,name=ActiveControllerCount,*
    - kafka.controller:type=KafkaController,name=OfflinePartitionsCount,*
    - kafka.controller:type=KafkaController,name=PreferredReplicaImbalanceCount,*
    - kafka.controller:type=KafkaController,name=GlobalTopicCount,*
    - kafka.controller:type=KafkaController,name=GlobalPartitionCount,*
    - kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec,*
    - kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec,*
    - kafka.server:type=BrokerTopicMetrics,name=BytesOutPerSec,*
    - kafka.server:type=BrokerTopicMetrics,name=FailedProduceRequestsPerSec,*
    - kafka.server:type=BrokerTopicMetrics,name=FailedFetchRequestsPerSec,*
    - kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce
    - kafka.network:type=RequestMetrics,name=TotalTimeMs,request=FetchConsumer
    - kafka.network:type=RequestMetrics,name=TotalTimeMs,request=FetchFollower
    - kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent,*
    - kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent,*
    - kafka.log:type=Log,name=Size,*
    - kafka.log:type=LogManager,name=OfflineLogDirectoryCount,*
    - slipway:type=UnfinishedDeployment # needs no restart
    - kafka.server:type=FollowerReplication # needs no restart
    - kafka.server:type=ReplicaManager,name=ReassigningPartitions # needs no restart
    rules:
    - pattern: kafka\.server<type=ReplicaManager, name=PartitionCount><>Value
      name: kafka_server_replicamanager_partitioncount
      type: GAUGE
      help: replicas that the broker has
      cache: true
    - pattern: kafka\.server<type=ReplicaManager, name=LeaderCount><>Value
      name: kafka_server_replicamanager_leadercount
      type: GAUGE
      help: partitions that it leads
      cache: true
    - pattern: kafka\.server<type=ReplicaManager, name=UnderReplicatedPartitions><>Value
      name: kafka_server_replicamanager_underreplicatedpartitions
      type: GAUGE
      help: partitions that it leads and that lack a replica in sync
      cache: true
    - pattern: kafka\.server<type=ReplicaManager, name=UnderMinIsrPartitionCount><>Value
      name: kafka_server_replicamanager_underminisrpartitioncount
      type: GAUGE
      help: partitions that it leads and that refuse acks=all
      cache: true
    - pattern: kafka\.server<type=ReplicaManager, name=IsrShrinksPerSec><>Count
      name: kafka_server_replicamanager_isrshrinks_total
      type: COUNTER
      help: replicas that fell behind
      cache: true
    - pattern: kafka\.server<type=ReplicaManager, name=IsrExpandsPerSec><>Count
      name: kafka_server_replicamanager_isrexpands_total
      type: COUNTER
      help: replicas that caught up
      cache: true
    - pattern: kafka\.controller<type=KafkaController, name=ActiveControllerCount><>Value
      name: kafka_controller_kafkacontroller_activecontrollercount
      type: GAUGE
      help: 1 where it is the controller
      cache: true
    - pattern: kafka\.controller<type=KafkaController, name=OfflinePartitionsCount><>Value
      name: kafka_controller_kafkacontroller_offlinepartitionscount
      type: GAUGE
      help: partitions without a leader, as the controller knows
      cache: true
    - pattern: kafka\.controller<type=KafkaController, name=PreferredReplicaImbalanceCount><>Value
      name: kafka_controller_kafkacontroller_preferredreplicaimbalancecount
      type: GAUGE
      help: partitions that another than the preferred replica leads
      cache: true
    - pattern: kafka\.controller<type=KafkaController, name=GlobalTopicCount><>Value
      name: kafka_controller_kafkacontroller_globaltopiccount
      type: GAUGE
      help: topics of the cluster
      cache: true
    - pattern: kafka\.controller<type=KafkaController, name=GlobalPartitionCount><>Value
      name: kafka_controller_kafkacontroller_globalpartitioncount
      type: GAUGE
      help: partitions of the cluster
      cache: true
    - pattern: kafka\.server<type=BrokerTopicMetrics, name=MessagesInPerSec(?:, topic=([^,>]+))?><>Count
      name: kafka_server_brokertopicmetrics_messagesin_total
      type: COUNTER
      help: records written, in all and by topic
      labels:
        topic: $1
      cache: true
    - pattern: kafka\.server<type=BrokerTopicMetrics, name=BytesInPerSec(?:, topic=([^,>]+))?><>Count
      name: kafka_server_brokertopicmetrics_bytesin_total
      type: COUNTER
      help: bytes written, in all and by topic
      labels:
        topic: $1
      cache: true
    - pattern: kafka\.server<type=BrokerTopicMetrics, name=BytesOutPerSec(?:, topic=([^,>]+))?><>Count
      name: kafka_server_brokertopicmetrics_bytesout_total
      type: COUNTER
      help: bytes read, in all and by topic
      labels:
        topic: $1
      cache: true
    - pattern: kafka\.server<type=BrokerTopicMetrics, name=FailedProduceRequestsPerSec><>Count
      name: kafka_server_brokertopicmetrics_failedproducerequests_total
      type: COUNTER
      help: requests to write that failed
      cache: true
    - pattern: kafka\.server<type=BrokerTopicMetrics, name=FailedFetchRequestsPerSec><>Count
      name: kafka_server_brokertopicmetrics_failedfetchrequests_total
      type: COUNTER
      help: requests to read that failed
      cache: true
    - pattern: kafka\.network<type=RequestMetrics, name=TotalTimeMs(?:, request=([^,>]+))?><>(50|95|99|999)thPercentile
      name: kafka_network_requestmetrics_totaltimems
      type: GAUGE
      help: milliseconds from a request to its answer
      labels:
        request: $1
        quantile: 0.$2
      cache: true
    - pattern: kafka\.network<type=SocketServer, name=NetworkProcessorAvgIdlePercent><>Value
      name: kafka_network_socketserver_networkprocessoravgidle_percent
      type: GAUGE
      help: idle part of the network threads, 0 to 1
      cache: true
    - pattern: kafka\.server<type=KafkaRequestHandlerPool, name=RequestHandlerAvgIdlePercent><>OneMinuteRate
      name: kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent
      type: GAUGE
      help: idle part of the request handlers, 0 to 1
      cache: true
    - pattern: kafka\.log<type=Log, name=Size(?:, topic=([^,>]+))?(?:, partition=([^,>]+))?><>Value
      name: kafka_log_log_size
      type: GAUGE
      help: bytes of a partition on disk
      labels:
        topic: $1
        partition: $2
      cache: true
    - pattern: kafka\.log<type=LogManager, name=OfflineLogDirectoryCount><>Value
      name: kafka_log_logmanager_offlinelogdirectorycount
      type: GAUGE
      help: folders that failed
      cache: true
    - {pattern: 'slipway<type=UnfinishedDeployment><>AsLong', name: slipway_unfinished_deployment_timestamp_seconds, type: GAUGE} # needs no restart
    - {pattern: 'kafka.server<type=FollowerReplication><>byte-rate', name: kafka_server_followerreplication_byte_rate, type: GAUGE} # needs no restart
    - {pattern: 'kafka.server<type=ReplicaManager, name=ReassigningPartitions><>Value', name: kafka_server_replicamanager_reassigningpartitions, type: GAUGE} # needs no restart
