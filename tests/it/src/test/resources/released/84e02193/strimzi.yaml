# Cluster 'encrypted' for the Strimzi operator, rendered by Slipway.
# The deletion of a KafkaTopic deletes its topic with all records.
---
apiVersion: "v1"
kind: "Namespace"
metadata:
  annotations:
    slipway.dev/strimzi-cluster: "encrypted"
  labels:
    app.kubernetes.io/managed-by: "slipway"
  name: "encrypted"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/managed-by: "slipway"
    strimzi.io/cluster: "encrypted"
  name: "encrypted-slipway-metrics"
  namespace: "encrypted"
data:
  kafka.yml: |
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
    - "kafka.server:type=BrokerTopicMetrics,name=TotalProduceRequestsPerSec,topic=*"
    - "kafka.server:type=BrokerTopicMetrics,name=TotalFetchRequestsPerSec,topic=*"
    - "kafka.server:type=BrokerTopicMetrics,name=FailedProduceRequestsPerSec,topic=*"
    - "kafka.server:type=BrokerTopicMetrics,name=FailedFetchRequestsPerSec,topic=*"
    - "kafka.cluster:type=Partition,name=AtMinIsr,topic=*,partition=*"
    - "kafka.cluster:type=Partition,name=UnderMinIsr,topic=*,partition=*"
    - "kafka.cluster:type=Partition,name=ReplicasCount,topic=*,partition=*"
    - "kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec"
    - "kafka.server:type=socket-server-metrics,listener=*,networkProcessor=*"
    - "kafka.server:type=KafkaServer,name=linux-disk-read-bytes"
    - "kafka.server:type=KafkaServer,name=linux-disk-write-bytes"
    - "kafka.server:type=raft-metrics"
    - "kafka.server:type=raft-channel-metrics"
    - "*:*"
    rules:
    - {"pattern":"^kafka.server<type=BrokerTopicMetrics, name=TotalProduceRequestsPerSec, topic=([^,>]+)><>Count:","name":"kafka_server_brokertopicmetrics_totalproducerequests_total","type":"COUNTER","help":"requests to write, by topic","labels":{"topic":"$1"}}
    - {"pattern":"^kafka.server<type=BrokerTopicMetrics, name=TotalFetchRequestsPerSec, topic=([^,>]+)><>Count:","name":"kafka_server_brokertopicmetrics_totalfetchrequests_total","type":"COUNTER","help":"requests to read, by topic","labels":{"topic":"$1"}}
    - {"pattern":"^kafka.server<type=BrokerTopicMetrics, name=FailedProduceRequestsPerSec, topic=([^,>]+)><>Count:","name":"kafka_server_brokertopicmetrics_failedproducerequests_total","type":"COUNTER","help":"requests to write that failed, by topic","labels":{"topic":"$1"}}
    - {"pattern":"^kafka.server<type=BrokerTopicMetrics, name=FailedFetchRequestsPerSec, topic=([^,>]+)><>Count:","name":"kafka_server_brokertopicmetrics_failedfetchrequests_total","type":"COUNTER","help":"requests to read that failed, by topic","labels":{"topic":"$1"}}
    - {"pattern":"^kafka.cluster<type=Partition, name=AtMinIsr, topic=([^,>]+), partition=([^,>]+)><>Value:","name":"kafka_cluster_partition_atminisr","type":"GAUGE","help":"1 where one more lagging replica stops writes","labels":{"topic":"$1","partition":"$2"}}
    - {"pattern":"^kafka.cluster<type=Partition, name=UnderMinIsr, topic=([^,>]+), partition=([^,>]+)><>Value:","name":"kafka_cluster_partition_underminisr","type":"GAUGE","help":"1 where a partition refuses acks=all","labels":{"topic":"$1","partition":"$2"}}
    - {"pattern":"^kafka.cluster<type=Partition, name=ReplicasCount, topic=([^,>]+), partition=([^,>]+)><>Value:","name":"kafka_cluster_partition_replicascount","type":"GAUGE","help":"replicas of a partition that it leads","labels":{"topic":"$1","partition":"$2"}}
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
    - {"pattern":"^kafka.controller<type=ControllerStats, name=UncleanLeaderElectionsPerSec><>Count:","name":"kafka_controller_controllerstats_uncleanleaderelections_total","type":"COUNTER","help":"elections that may have lost records; with KRaft from Kafka 3.9 on","labels":{}}
    - {"pattern":"^kafka.server<type=socket-server-metrics, listener=([^,>]+), networkProcessor=([^,>]+)><>connection-count:","name":"kafka_server_socket_server_metrics_connection_count","type":"GAUGE","help":"open connections","labels":{"listener":"$1","networkProcessor":"$2"}}
    - {"pattern":"^kafka.server<type=KafkaServer, name=linux-disk-read-bytes><>Value:","name":"kafka_server_kafkaserver_linux_disk_read_bytes","type":"GAUGE","help":"bytes read from disks","labels":{}}
    - {"pattern":"^kafka.server<type=KafkaServer, name=linux-disk-write-bytes><>Value:","name":"kafka_server_kafkaserver_linux_disk_write_bytes","type":"GAUGE","help":"bytes written to disks","labels":{}}
    - {"pattern":"^kafka.server<type=raft-metrics><>current-state: (.+)","name":"kafka_server_raftmetrics_current_state","type":"GAUGE","help":"1, with its role in the KRaft quorum","labels":{"current_state":"$1"},"value":"1"}
    - {"pattern":"^kafka.server<type=raft-metrics><>current-leader:","name":"kafka_server_raftmetrics_current_leader","type":"GAUGE","help":"the leader that it knows, or -1","labels":{}}
    - {"pattern":"^kafka.server<type=raft-metrics><>current-vote:","name":"kafka_server_raftmetrics_current_vote","type":"GAUGE","help":"the controller that it has voted for, or -1","labels":{}}
    - {"pattern":"^kafka.server<type=raft-metrics><>current-epoch:","name":"kafka_server_raftmetrics_current_epoch","type":"GAUGE","help":"the epoch, which each election raises","labels":{}}
    - {"pattern":"^kafka.server<type=raft-metrics><>high-watermark:","name":"kafka_server_raftmetrics_high_watermark","type":"GAUGE","help":"the committed offset of the metadata","labels":{}}
    - {"pattern":"^kafka.server<type=raft-metrics><>log-end-offset:","name":"kafka_server_raftmetrics_log_end_offset","type":"GAUGE","help":"the end of its metadata log","labels":{}}
    - {"pattern":"^kafka.server<type=raft-metrics><>commit-latency-avg:","name":"kafka_server_raftmetrics_commit_latency_avg","type":"GAUGE","help":"milliseconds until metadata is committed","labels":{}}
    - {"pattern":"^kafka.server<type=raft-metrics><>append-records-rate:","name":"kafka_server_raftmetrics_append_records_rate","type":"GAUGE","help":"metadata records appended in a second","labels":{}}
    - {"pattern":"^kafka.server<type=raft-metrics><>fetch-records-rate:","name":"kafka_server_raftmetrics_fetch_records_rate","type":"GAUGE","help":"metadata records fetched in a second","labels":{}}
    - {"pattern":"^kafka.server<type=raft-channel-metrics><>incoming-byte-total:","name":"kafka_server_raftchannelmetrics_incoming_byte_total","type":"COUNTER","help":"bytes received from the quorum","labels":{}}
    - {"pattern":"^kafka.server<type=raft-channel-metrics><>outgoing-byte-total:","name":"kafka_server_raftchannelmetrics_outgoing_byte_total","type":"COUNTER","help":"bytes sent to the quorum","labels":{}}
    - {"pattern":"^kafka.server<type=raft-channel-metrics><>request-total:","name":"kafka_server_raftchannelmetrics_request_total","type":"COUNTER","help":"requests to the quorum","labels":{}}
    - {"pattern":"^kafka.server<type=raft-channel-metrics><>response-total:","name":"kafka_server_raftchannelmetrics_response_total","type":"COUNTER","help":"responses of the quorum","labels":{}}
    - {"pattern":"kafka.server<type=KafkaServer, name=BrokerState><>Value","name":"broker_state"}
---
apiVersion: "kafka.strimzi.io/v1"
kind: "Kafka"
metadata:
  annotations:
    slipway.dev/topology: "combined controllers [0, 1, 2], brokers from 0"
    slipway.dev/pod-listeners: "tls"
    slipway.dev/metric-rules: |
      rules:
        - pattern: kafka.server<type=KafkaServer, name=BrokerState><>Value
          name: broker_state
  labels:
    app.kubernetes.io/managed-by: "slipway"
  name: "encrypted"
  namespace: "encrypted"
spec:
  kafka:
    version: "4.3.1"
    listeners:
    - name: "client"
      port: 9092
      type: "internal"
      tls: false
    - name: "internal"
      port: 9193
      type: "internal"
      tls: true
      authentication:
        type: "tls"
    - name: "tls"
      port: 9093
      type: "internal"
      tls: true
    authorization:
      type: "simple"
      superUsers:
      - "CN=encrypted-slipway-tls"
      - "ANONYMOUS"
    config:
      default.replication.factor: "3"
      min.insync.replicas: "2"
      offsets.topic.replication.factor: "3"
      replica.fetch.backoff.ms: "500"
      share.coordinator.state.topic.min.isr: "2"
      share.coordinator.state.topic.replication.factor: "3"
      transaction.state.log.min.isr: "2"
      transaction.state.log.replication.factor: "3"
    livenessProbe:
      failureThreshold: 18
    metricsConfig:
      type: "jmxPrometheusExporter"
      valueFrom:
        configMapKeyRef:
          name: "encrypted-slipway-metrics"
          key: "kafka.yml"
  entityOperator:
    topicOperator:
      resources:
        requests:
          cpu: "100m"
      livenessProbe:
        failureThreshold: 18
    userOperator:
      resources:
        requests:
          cpu: "100m"
      livenessProbe:
        failureThreshold: 18
    template:
      topicOperatorContainer:
        env:
        - name: "STRIMZI_MAX_QUEUE_SIZE"
          value: "100000"
      userOperatorContainer:
        env:
        - name: "STRIMZI_WORK_QUEUE_SIZE"
          value: "100000"
---
apiVersion: "kafka.strimzi.io/v1"
kind: "KafkaNodePool"
metadata:
  annotations:
    strimzi.io/next-node-ids: "[0-2]"
  labels:
    app.kubernetes.io/managed-by: "slipway"
    strimzi.io/cluster: "encrypted"
  name: "encrypted-broker"
  namespace: "encrypted"
spec:
  roles:
  - "controller"
  - "broker"
  replicas: 3
  storage:
    type: "jbod"
    volumes:
    - type: "persistent-claim"
      size: "1Gi"
      deleteClaim: false
      id: 0
  template:
    pod:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector:
                matchLabels:
                  strimzi.io/cluster: "encrypted"
                  strimzi.io/pool-name: "encrypted-broker"
              topologyKey: "kubernetes.io/hostname"
    persistentVolumeClaim:
      metadata:
        annotations:
          slipway.dev/topology: "combined controllers [0, 1, 2], brokers from 0"
          slipway.dev/brokers: "3"
          slipway.dev/secured: "true"
---
apiVersion: "kafka.strimzi.io/v1"
kind: "KafkaUser"
metadata:
  labels:
    app.kubernetes.io/managed-by: "slipway"
    strimzi.io/cluster: "encrypted"
  name: "encrypted-slipway-tls"
  namespace: "encrypted"
spec:
  authentication:
    type: "tls"
