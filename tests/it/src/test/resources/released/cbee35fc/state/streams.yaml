---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "streams"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "streams"
    app.kubernetes.io/version: "4.3.1"
    slipway.dev/cluster: "streams"
  name: "streams-broker"
  namespace: "streams"
data:
  log4j2.properties: "YXBwZW5kZXIuc3Rkb3V0LnR5cGU9Q29uc29sZQphcHBlbmRlci5zdGRvdXQubmFtZT1zdGRvdXQKYXBwZW5kZXIuc3Rkb3V0LmxheW91dC50eXBlPVBhdHRlcm5MYXlvdXQKYXBwZW5kZXIuc3Rkb3V0LmxheW91dC5wYXR0ZXJuPVslZF0gJXAgJW0gKCVjKSVuCnJvb3RMb2dnZXIubGV2ZWw9SU5GTwpyb290TG9nZ2VyLmFwcGVuZGVyUmVmLnN0ZG91dC5yZWY9c3Rkb3V0CmxvZ2dlci5jaGFubmVsLm5hbWU9a2Fma2EubmV0d29yay5SZXF1ZXN0Q2hhbm5lbCQKbG9nZ2VyLmNoYW5uZWwubGV2ZWw9V0FSTgpsb2dnZXIucmVxdWVzdC5uYW1lPWthZmthLnJlcXVlc3QubG9nZ2VyCmxvZ2dlci5yZXF1ZXN0LmxldmVsPVdBUk4K"
  start.sh: "IyBzdGFydC5zaCA8Y2x1c3RlciBpZD4gPGZvbGRlcj4gPHByb2dyYW0+IDxzZXR0aW5ncz4gPGFyZ3VtZW50Pi4uLjogcnVucyBhIG5vZGUgb2YgS2Fma2Egd2l0aG91dAojIFpvb0tlZXBlciwgd2hvc2UgZm9sZGVyIG11c3QgYmVhciB0aGUgY2x1c3RlcidzIGlkOyB3aGF0IGJlYXJzIG9uZSBhbHJlYWR5IGlzIGxlZnQgYXMgaXQgaXMuCnNldCAtZXUKaWQ9JDEgbWFya3M9JDIvbWV0YS5wcm9wZXJ0aWVzCnNoaWZ0IDIKaWYgWyAhIC1lICIkbWFya3MiIF07IHRoZW4KICBLQUZLQV9KVk1fUEVSRk9STUFOQ0VfT1BUUz0nLVhYOlRpZXJlZFN0b3BBdExldmVsPTEgLVhYOitVc2VTZXJpYWxHQycgXAogICAgIiR7MSUvKn0va2Fma2Etc3RvcmFnZS5zaCIgZm9ybWF0IC0tY2x1c3Rlci1pZCAiJGlkIiAtLWNvbmZpZyAiJDIiCmVsaWYgISBncmVwIC1xeEYgImNsdXN0ZXIuaWQ9JGlkIiAiJG1hcmtzIjsgdGhlbgogIGVjaG8gIkVSUk9SIFRoZSB2b2x1bWUgaG9sZHMgdGhlIGRhdGEgb2YgYW5vdGhlciBjbHVzdGVyOiAkKGdyZXAgY2x1c3Rlci5pZCAiJG1hcmtzIikgKGV4cGVjdGVkOiAkaWQpIgogIGV4aXQgMQpmaQpleGVjICIkQCIK"
  streams-broker-0.properties: "cHJvY2Vzcy5yb2xlcz1icm9rZXIKbm9kZS5pZD0wCmxpc3RlbmVycz1DTElFTlQ6Ly86OTA5MixJTlRFUk5BTDovLzo5MDkzLEVYVEVSTkFMOi8vOjkwOTQKYWR2ZXJ0aXNlZC5saXN0ZW5lcnM9Q0xJRU5UOi8vc3RyZWFtcy1icm9rZXItMC5zdHJlYW1zLWJyb2tlci5zdHJlYW1zLnN2Yy5jbHVzdGVyLmxvY2FsOjkwOTIsSU5URVJOQUw6Ly9zdHJlYW1zLWJyb2tlci0wLnN0cmVhbXMtYnJva2VyLnN0cmVhbXMuc3ZjLmNsdXN0ZXIubG9jYWw6OTA5MyxFWFRFUk5BTDovL2thZmthLmV4YW1wbGUuY29tOjMwMDkzCmxpc3RlbmVyLnNlY3VyaXR5LnByb3RvY29sLm1hcD1DTElFTlQ6UExBSU5URVhULElOVEVSTkFMOlBMQUlOVEVYVCxFWFRFUk5BTDpQTEFJTlRFWFQsQ09OVFJPTExFUjpQTEFJTlRFWFQKaW50ZXIuYnJva2VyLmxpc3RlbmVyLm5hbWU9SU5URVJOQUwKY29udHJvbGxlci5xdW9ydW0uYm9vdHN0cmFwLnNlcnZlcnM9c3RyZWFtcy1jb250cm9sbGVyLTAuc3RyZWFtcy1jb250cm9sbGVyLnN0cmVhbXMuc3ZjLmNsdXN0ZXIubG9jYWw6OTA5MCxzdHJlYW1zLWNvbnRyb2xsZXIuc3RyZWFtcy5zdmMuY2x1c3Rlci5sb2NhbDo5MDkwCmNvbnRyb2xsZXIubGlzdGVuZXIubmFtZXM9Q09OVFJPTExFUgpsb2cuZGlycz0vdmFyL2xpYi9rYWZrYS9kYXRhL2xvZ3MKZGVmYXVsdC5yZXBsaWNhdGlvbi5mYWN0b3I9MQptaW4uaW5zeW5jLnJlcGxpY2FzPTEKb2Zmc2V0cy50b3BpYy5yZXBsaWNhdGlvbi5mYWN0b3I9MQp0cmFuc2FjdGlvbi5zdGF0ZS5sb2cucmVwbGljYXRpb24uZmFjdG9yPTEKdHJhbnNhY3Rpb24uc3RhdGUubG9nLm1pbi5pc3I9MQpzaGFyZS5jb29yZGluYXRvci5zdGF0ZS50b3BpYy5yZXBsaWNhdGlvbi5mYWN0b3I9MQpzaGFyZS5jb29yZGluYXRvci5zdGF0ZS50b3BpYy5taW4uaXNyPTEKcmVwbGljYS5mZXRjaC5iYWNrb2ZmLm1zPTUwMApzc2wua2V5LnBhc3N3b3JkPWh1bnRlcjMK"
type: "Opaque"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/component: "controller"
    app.kubernetes.io/instance: "streams"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "streams"
    app.kubernetes.io/version: "4.3.1"
    slipway.dev/cluster: "streams"
  name: "streams-controller"
  namespace: "streams"
data:
  log4j2.properties: "YXBwZW5kZXIuc3Rkb3V0LnR5cGU9Q29uc29sZQphcHBlbmRlci5zdGRvdXQubmFtZT1zdGRvdXQKYXBwZW5kZXIuc3Rkb3V0LmxheW91dC50eXBlPVBhdHRlcm5MYXlvdXQKYXBwZW5kZXIuc3Rkb3V0LmxheW91dC5wYXR0ZXJuPVslZF0gJXAgJW0gKCVjKSVuCnJvb3RMb2dnZXIubGV2ZWw9SU5GTwpyb290TG9nZ2VyLmFwcGVuZGVyUmVmLnN0ZG91dC5yZWY9c3Rkb3V0CmxvZ2dlci5jaGFubmVsLm5hbWU9a2Fma2EubmV0d29yay5SZXF1ZXN0Q2hhbm5lbCQKbG9nZ2VyLmNoYW5uZWwubGV2ZWw9V0FSTgpsb2dnZXIucmVxdWVzdC5uYW1lPWthZmthLnJlcXVlc3QubG9nZ2VyCmxvZ2dlci5yZXF1ZXN0LmxldmVsPVdBUk4K"
  members: "MTAwMDBAc3RyZWFtcy1jb250cm9sbGVyLTAuc3RyZWFtcy1jb250cm9sbGVyLnN0cmVhbXMuc3ZjLmNsdXN0ZXIubG9jYWw6OTA5MDoxMDAwMEVWQk5UY3dOVEpFTkRNMlFnCg=="
  start.sh: "IyBzdGFydC5zaCA8Y2x1c3RlciBpZD4gPGZvbGRlcj4gPHByb2dyYW0+IDxzZXR0aW5ncz4gPGFyZ3VtZW50Pi4uLjogcnVucyBhIG5vZGUgb2YgS2Fma2Egd2l0aG91dAojIFpvb0tlZXBlciwgd2hvc2UgZm9sZGVyIG11c3QgYmVhciB0aGUgY2x1c3RlcidzIGlkOyB3aGF0IGJlYXJzIG9uZSBhbHJlYWR5IGlzIGxlZnQgYXMgaXQgaXMuCnNldCAtZXUKaWQ9JDEgbWFya3M9JDIvbWV0YS5wcm9wZXJ0aWVzCnNoaWZ0IDIKaWYgWyAhIC1lICIkbWFya3MiIF07IHRoZW4KICAjIFdobyBoYXMgbm8gZGF0YSBpcyBhIG1lbWJlciBvZiB0aGUgcXVvcnVtIGFscmVhZHksIG9yIGJlY29tZXMgb25lIG9uY2UgaXQgaGFzIGNvcGllZCB0aGVpcnMuCiAgbm9kZT0kKHNlZCAtbiAncy9ebm9kZS5pZD0vL3AnICIkMiIpIGtub3duPSQoPC9ldGMvc2xpcHdheS9tZW1iZXJzKSBtZW1iZXJzPSgtLW5vLWluaXRpYWwtY29udHJvbGxlcnMpCiAgaWYgW1sgIiwka25vd24iID09ICoiLCRub2RlQCIqIF1dOyB0aGVuCiAgICBtZW1iZXJzPSgtLWluaXRpYWwtY29udHJvbGxlcnMgIiRrbm93biIpCiAgZmkKICBLQUZLQV9KVk1fUEVSRk9STUFOQ0VfT1BUUz0nLVhYOlRpZXJlZFN0b3BBdExldmVsPTEgLVhYOitVc2VTZXJpYWxHQycgXAogICAgIiR7MSUvKn0va2Fma2Etc3RvcmFnZS5zaCIgZm9ybWF0IC0tY2x1c3Rlci1pZCAiJGlkIiAtLWNvbmZpZyAiJDIiICIke21lbWJlcnNbQF19IgogICMgTG9zaW5nIGl0cyBkYXRhLCBpdCBzdGF5cyB3aG8gaXQgd2FzLgogIHNlZCAtaSAicy9eZGlyZWN0b3J5LmlkPS4qL2RpcmVjdG9yeS5pZD0kKHByaW50ZiAlMDVkICIkbm9kZSIpJHtpZDo1fS8iICIkbWFya3MiCmVsaWYgISBncmVwIC1xeEYgImNsdXN0ZXIuaWQ9JGlkIiAiJG1hcmtzIjsgdGhlbgogIGVjaG8gIkVSUk9SIFRoZSB2b2x1bWUgaG9sZHMgdGhlIGRhdGEgb2YgYW5vdGhlciBjbHVzdGVyOiAkKGdyZXAgY2x1c3Rlci5pZCAiJG1hcmtzIikgKGV4cGVjdGVkOiAkaWQpIgogIGV4aXQgMQpmaQpleGVjICIkQCIK"
  streams-controller-0.properties: "cHJvY2Vzcy5yb2xlcz1jb250cm9sbGVyCm5vZGUuaWQ9MTAwMDAKbGlzdGVuZXJzPUNPTlRST0xMRVI6Ly86OTA5MApsaXN0ZW5lci5zZWN1cml0eS5wcm90b2NvbC5tYXA9Q09OVFJPTExFUjpQTEFJTlRFWFQKY29udHJvbGxlci5xdW9ydW0uYm9vdHN0cmFwLnNlcnZlcnM9c3RyZWFtcy1jb250cm9sbGVyLTAuc3RyZWFtcy1jb250cm9sbGVyLnN0cmVhbXMuc3ZjLmNsdXN0ZXIubG9jYWw6OTA5MCxzdHJlYW1zLWNvbnRyb2xsZXIuc3RyZWFtcy5zdmMuY2x1c3Rlci5sb2NhbDo5MDkwCmNvbnRyb2xsZXIubGlzdGVuZXIubmFtZXM9Q09OVFJPTExFUgpsb2cuZGlycz0vdmFyL2xpYi9rYWZrYS9kYXRhL2xvZ3MKZGVmYXVsdC5yZXBsaWNhdGlvbi5mYWN0b3I9MQptaW4uaW5zeW5jLnJlcGxpY2FzPTEKb2Zmc2V0cy50b3BpYy5yZXBsaWNhdGlvbi5mYWN0b3I9MQp0cmFuc2FjdGlvbi5zdGF0ZS5sb2cucmVwbGljYXRpb24uZmFjdG9yPTEKdHJhbnNhY3Rpb24uc3RhdGUubG9nLm1pbi5pc3I9MQpzaGFyZS5jb29yZGluYXRvci5zdGF0ZS50b3BpYy5yZXBsaWNhdGlvbi5mYWN0b3I9MQpzaGFyZS5jb29yZGluYXRvci5zdGF0ZS50b3BpYy5taW4uaXNyPTEKcmVwbGljYS5mZXRjaC5iYWNrb2ZmLm1zPTUwMApzc2wua2V5LnBhc3N3b3JkPWh1bnRlcjMK"
type: "Opaque"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/component: "cluster"
    app.kubernetes.io/instance: "streams"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "streams"
    app.kubernetes.io/version: "4.3.1"
    slipway.dev/cluster: "streams"
  name: "streams-slipway"
  namespace: "streams"
data:
  cluster-id: "MkU3OEVBNTcwNTJENDM2Qg"
  form: "2"
  namespaces: "streams"
  plan.json: |
    {"apiVersion":"slipway.dev/plan-v1","plan":{
    "brokers":[
     {"config":{"name":"server.properties","settings":[{"key":"process.roles","origin":"TOPOLOGY","reason":"what it does","value":"broker"},{"key":"node.id","origin":"TOPOLOGY","reason":"brokers and controllers are numbered together","value":"0"},{"key":"listeners","origin":"TOPOLOGY","reason":"where it listens","value":"CLIENT://:9092,INTERNAL://:9093,EXTERNAL://:9094"},{"key":"advertised.listeners","origin":"TOPOLOGY","reason":"what clients are told","value":"CLIENT://streams-broker-0.streams-broker.streams.svc.cluster.local:9092,INTERNAL://streams-broker-0.streams-broker.streams.svc.cluster.local:9093,EXTERNAL://kafka.example.com:30093"},{"key":"listener.security.protocol.map","origin":"TOPOLOGY","reason":"no listener encrypts by itself","value":"CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT"},{"key":"inter.broker.listener.name","origin":"TOPOLOGY","reason":"brokers keep to themselves","value":"INTERNAL"},{"key":"controller.quorum.bootstrap.servers","origin":"TOPOLOGY","reason":"where its controllers are","value":"streams-controller-0.streams-controller.streams.svc.cluster.local:9090,streams-controller.streams.svc.cluster.local:9090"},{"key":"controller.listener.names","origin":"TOPOLOGY","reason":"how controllers are reached","value":"CONTROLLER"},{"key":"log.dirs","origin":"TOPOLOGY","reason":"below the node's storage","value":"/var/lib/kafka/data/logs"},{"key":"default.replication.factor","origin":"DEFAULT","reason":"3 replicas, or as many as there are brokers; Kafka's own default of 1 loses data with one disk","value":"1"},{"key":"min.insync.replicas","origin":"DEFAULT","reason":"one less than the replicas: a broker can restart while producers with acks=all go on","value":"1"},{"key":"offsets.topic.replication.factor","origin":"DEFAULT","reason":"as many as for other topics; Kafka's default of 3 never succeeds with fewer brokers","value":"1"},{"key":"transaction.state.log.replication.factor","origin":"DEFAULT","reason":"as many as for other topics; Kafka's default of 3 never succeeds with fewer brokers","value":"1"},{"key":"transaction.state.log.min.isr","origin":"DEFAULT","reason":"one less than the replicas; Kafka's default of 2 never succeeds with one broker","value":"1"},{"key":"share.coordinator.state.topic.replication.factor","origin":"DEFAULT","reason":"since Kafka 4; as many as for other topics: its default of 3 never succeeds with fewer brokers","value":"1"},{"key":"share.coordinator.state.topic.min.isr","origin":"DEFAULT","reason":"since Kafka 4; one less than the replicas: its default of 2 never succeeds with one broker","value":"1"},{"key":"replica.fetch.backoff.ms","origin":"DEFAULT","reason":"a follower may ask for a new partition before its leader knows of it; with Kafka's 1000 the first write with acks=all to a new topic, or after a change of leaders, may wait a second","value":"500"},{"key":"ssl.key.password","origin":"USER","reason":""}]},"id":0,"listeners":[{"advertised":{"is":"Known","endpoint":{"host":"streams-broker-0.streams-broker.streams.svc.cluster.local","port":9092},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9092},"inCluster":{"host":"streams-broker-0.streams-broker.streams.svc.cluster.local","port":9092},"listener":"CLIENT"},{"advertised":{"is":"Known","endpoint":{"host":"streams-broker-0.streams-broker.streams.svc.cluster.local","port":9093},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9093},"inCluster":{"host":"streams-broker-0.streams-broker.streams.svc.cluster.local","port":9093},"listener":"INTERNAL"},{"advertised":{"is":"Known","endpoint":{"host":"kafka.example.com","port":30093},"source":"GIVEN_HOST"},"bind":{"host":"","port":9094},"inCluster":{"host":"streams-broker-0.streams-broker.streams.svc.cluster.local","port":9094},"listener":"EXTERNAL"}],"logDir":"/var/lib/kafka/data/logs","name":"streams-broker-0"}],
    "listeners":[
     {"audience":"CLIENTS","kafkaName":"CLIENT","name":"client","port":9092,"security":{"is":"Plaintext"}},
     {"audience":"BROKERS","kafkaName":"INTERNAL","name":"internal","port":9093,"security":{"is":"Plaintext"}},
     {"allotment":{"needs":{"is":"PortOnEveryMachine","firstPort":30093,"host":{"from":"host","host":"kafka.example.com"}},"shares":[{"advertised":{"is":"Known","endpoint":{"host":"kafka.example.com","port":30093},"source":"GIVEN_HOST"},"port":30093,"service":"streams-broker-0-external"}]},"audience":"OUTSIDERS","exposure":{"kind":"node-port-per-broker","from":30093,"host":{"from":"host","host":"kafka.example.com"}},"kafkaName":"EXTERNAL","name":"external","port":9094,"security":{"is":"Plaintext"}}],
    "notes":[],
    "quorum":{"is":"Kraft","clusterId":"MkU3OEVBNTcwNTJENDM2Qg","controllers":[{"config":{"name":"server.properties","settings":[{"key":"process.roles","origin":"TOPOLOGY","reason":"what it does","value":"controller"},{"key":"node.id","origin":"TOPOLOGY","reason":"brokers and controllers are numbered together","value":"10000"},{"key":"listeners","origin":"TOPOLOGY","reason":"where it listens","value":"CONTROLLER://:9090"},{"key":"listener.security.protocol.map","origin":"TOPOLOGY","reason":"no listener encrypts by itself","value":"CONTROLLER:PLAINTEXT"},{"key":"controller.quorum.bootstrap.servers","origin":"TOPOLOGY","reason":"where its controllers are","value":"streams-controller-0.streams-controller.streams.svc.cluster.local:9090,streams-controller.streams.svc.cluster.local:9090"},{"key":"controller.listener.names","origin":"TOPOLOGY","reason":"how controllers are reached","value":"CONTROLLER"},{"key":"log.dirs","origin":"TOPOLOGY","reason":"below the node's storage","value":"/var/lib/kafka/data/logs"},{"key":"default.replication.factor","origin":"DEFAULT","reason":"3 replicas, or as many as there are brokers; Kafka's own default of 1 loses data with one disk","value":"1"},{"key":"min.insync.replicas","origin":"DEFAULT","reason":"one less than the replicas: a broker can restart while producers with acks=all go on","value":"1"},{"key":"offsets.topic.replication.factor","origin":"DEFAULT","reason":"as many as for other topics; Kafka's default of 3 never succeeds with fewer brokers","value":"1"},{"key":"transaction.state.log.replication.factor","origin":"DEFAULT","reason":"as many as for other topics; Kafka's default of 3 never succeeds with fewer brokers","value":"1"},{"key":"transaction.state.log.min.isr","origin":"DEFAULT","reason":"one less than the replicas; Kafka's default of 2 never succeeds with one broker","value":"1"},{"key":"share.coordinator.state.topic.replication.factor","origin":"DEFAULT","reason":"since Kafka 4; as many as for other topics: its default of 3 never succeeds with fewer brokers","value":"1"},{"key":"share.coordinator.state.topic.min.isr","origin":"DEFAULT","reason":"since Kafka 4; one less than the replicas: its default of 2 never succeeds with one broker","value":"1"},{"key":"replica.fetch.backoff.ms","origin":"DEFAULT","reason":"a follower may ask for a new partition before its leader knows of it; with Kafka's 1000 the first write with acks=all to a new topic, or after a change of leaders, may wait a second","value":"500"},{"key":"ssl.key.password","origin":"USER","reason":""}]},"door":{"host":"streams-controller-0.streams-controller.streams.svc.cluster.local","port":9090},"id":10000,"logDir":"/var/lib/kafka/data/logs","name":"streams-controller-0"}],"members":[{"door":{"host":"streams-controller-0.streams-controller.streams.svc.cluster.local","port":9090},"id":10000}],"voters":[{"door":{"host":"streams-controller-0.streams-controller.streams.svc.cluster.local","port":9090},"id":10000}]},
    "target":"kubernetes",
    "topics":[],
    "traffic":[
     {"from":{"is":"Nodes","identity":{"name":"streams-controller","namespace":"streams"},"role":"CONTROLLER"},"port":9090,"reason":"METADATA","to":{"is":"Nodes","identity":{"name":"streams-controller","namespace":"streams"},"role":"CONTROLLER"}},
     {"from":{"is":"Nodes","identity":{"name":"streams-broker","namespace":"streams"},"role":"BROKER"},"port":9090,"reason":"METADATA","to":{"is":"Nodes","identity":{"name":"streams-controller","namespace":"streams"},"role":"CONTROLLER"}},
     {"from":{"is":"Machine"},"port":9090,"reason":"PROBE","to":{"is":"Nodes","identity":{"name":"streams-controller","namespace":"streams"},"role":"CONTROLLER"}},
     {"from":{"is":"Machine"},"port":9092,"reason":"PROBE","to":{"is":"Nodes","identity":{"name":"streams-broker","namespace":"streams"},"role":"BROKER"}},
     {"from":{"is":"Nodes","identity":{"name":"streams-broker","namespace":"streams"},"role":"BROKER"},"port":9093,"reason":"INTER_BROKER","to":{"is":"Nodes","identity":{"name":"streams-broker","namespace":"streams"},"role":"BROKER"}},
     {"from":{"is":"Outsiders"},"port":9094,"reason":"EXTERNAL","to":{"is":"Nodes","identity":{"name":"streams-broker","namespace":"streams"},"role":"BROKER"}}],
    "workloads":[
     {"clientService":"streams-controller-client","fewest":1,"identity":{"name":"streams-controller","namespace":"streams"},"image":"apache/kafka:4.3.1","name":"streams-controller","ports":[{"name":"tcp-controller","number":9090,"purpose":"controllers and brokers"}],"role":"CONTROLLER","uid":1000},
     {"clientService":"streams-bootstrap","fewest":1,"identity":{"name":"streams-broker","namespace":"streams"},"image":"apache/kafka:4.3.1","name":"streams-broker","ports":[{"name":"tcp-client","number":9092,"purpose":"clients inside the cluster"},{"name":"tcp-internal","number":9093,"purpose":"the brokers among themselves"},{"name":"tcp-external","number":9094,"purpose":"clients outside the cluster"}],"role":"BROKER","uid":1000}]}}
  quorum-members: "1"
  server-version: "1.36"
  spec.json: |
    {
      "apiVersion" : "slipway.dev/v1",
      "spec" : {
        "name" : "streams",
        "namespaces" : {
          "existing" : false,
          "kafka" : "streams",
          "zookeeper" : "streams"
        },
        "quorum" : {
          "kind" : "kraft",
          "controllers" : 1,
          "storage" : {
            "kind" : "persistent",
            "size" : "5Gi"
          }
        },
        "kafka" : {
          "brokers" : 1,
          "version" : "4.3.1",
          "clientPort" : 9092,
          "internalPort" : 9093,
          "pod" : {
            "environment" : {
              "DB_PASSWORD" : {
                "slipway.dev/reference" : "variable",
                "namespace" : "streams",
                "object" : "streams-broker",
                "name" : "DB_PASSWORD",
                "after" : ""
              }
            }
          },
          "settings" : {
            "ssl.key.password" : {
              "slipway.dev/reference" : "setting",
              "namespace" : "streams",
              "object" : "streams-broker",
              "file" : "streams-broker-0.properties",
              "name" : "ssl.key.password"
            }
          },
          "storage" : {
            "kind" : "persistent",
            "size" : "100Gi"
          }
        },
        "listeners" : [ {
          "name" : "external",
          "exposure" : {
            "kind" : "node-port-per-broker",
            "from" : 30093,
            "host" : {
              "from" : "host",
              "host" : "kafka.example.com"
            }
          }
        } ]
      }
    }
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/component: "broker"
    app.kubernetes.io/instance: "streams"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "streams"
    app.kubernetes.io/version: "4.3.1"
    slipway.dev/cluster: "streams"
  name: "streams-broker"
  namespace: "streams"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "broker"
      slipway.dev/cluster: "streams"
  serviceName: "streams-broker"
  template:
    metadata:
      annotations:
        slipway.dev/config-hash: "31e2a8d0253c"
        slipway.dev/node-hashes: "streams-broker-0=31e2a8d0253c"
        slipway.dev/dynamic-settings: "min.insync.replicas"
      labels:
        app.kubernetes.io/component: "broker"
        app.kubernetes.io/instance: "streams"
        app.kubernetes.io/managed-by: "slipway"
        app.kubernetes.io/name: "kafka"
        app.kubernetes.io/part-of: "streams"
        app.kubernetes.io/version: "4.3.1"
        slipway.dev/cluster: "streams"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "broker"
                  slipway.dev/cluster: "streams"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - "/etc/slipway/$(POD_NAME).properties"
        command:
        - "/bin/bash"
        - "/etc/slipway/start.sh"
        - "MkU3OEVBNTcwNTJENDM2Qg"
        - "/var/lib/kafka/data/logs"
        - "/opt/kafka/bin/kafka-server-start.sh"
        env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "DB_PASSWORD"
          value: "hunter2"
        - name: "EXTRA_ARGS"
          value: "-name kafkaServer"
        - name: "KAFKA_LOG4J_OPTS"
          value: "-Dlog4j2.configurationFile=/etc/slipway/log4j2.properties"
        - name: "KAFKA_OPTS"
          value: "-XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=5 -Dsun.net.inetaddr.negative.ttl=0"
        - name: "LOG_DIR"
          value: "/tmp/logs"
        image: "apache/kafka:4.3.1"
        imagePullPolicy: "IfNotPresent"
        name: "broker"
        ports:
        - containerPort: 9092
          name: "tcp-client"
          protocol: "TCP"
        - containerPort: 9093
          name: "tcp-internal"
          protocol: "TCP"
        - containerPort: 9094
          name: "tcp-external"
          protocol: "TCP"
        readinessProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "ask() { exec 3<>/dev/tcp/localhost/9092 || { why='nobody listens at\
              \ port 9092'; return 1; }; printf '\\0\\0\\0\\012\\0\\022\\0\\0\\0\\\
              0\\0\\0\\377\\377' >&3; why='it does not answer'; IFS= read -r -d ''\
              \ -t 3 zero <&3; }; until ask 2>/dev/null; do ((SECONDS <= 5)) || {\
              \ echo \"$why\"; exit 1; }; sleep 0.2; done"
          failureThreshold: 1
          periodSeconds: 10
          timeoutSeconds: 30
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "ask() { exec 3<>/dev/tcp/localhost/9092 || { why='nobody listens at\
              \ port 9092'; return 1; }; printf '\\0\\0\\0\\012\\0\\022\\0\\0\\0\\\
              0\\0\\0\\377\\377' >&3; why='it does not answer'; IFS= read -r -d ''\
              \ -t 3 zero <&3; }; until ask 2>/dev/null; do ((SECONDS <= 5)) || {\
              \ echo \"$why\"; exit 1; }; sleep 0.2; done"
          failureThreshold: 86400
          periodSeconds: 1
          timeoutSeconds: 30
        volumeMounts:
        - mountPath: "/var/lib/kafka/data"
          name: "data"
        - mountPath: "/etc/slipway"
          name: "config"
          readOnly: true
        - mountPath: "/tmp"
          name: "scratch"
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: "OnRootMismatch"
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "streams-broker"
      terminationGracePeriodSeconds: 120
      volumes:
      - name: "config"
        secret:
          secretName: "streams-broker"
      - emptyDir: {}
        name: "scratch"
  updateStrategy:
    type: "OnDelete"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      annotations:
        slipway.dev/cluster-id: "MkU3OEVBNTcwNTJENDM2Qg"
        slipway.dev/quorum: "dynamic"
      labels:
        app.kubernetes.io/component: "broker"
        slipway.dev/cluster: "streams"
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "100Gi"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/component: "controller"
    app.kubernetes.io/instance: "streams"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "streams"
    app.kubernetes.io/version: "4.3.1"
    slipway.dev/cluster: "streams"
  name: "streams-controller"
  namespace: "streams"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "controller"
      slipway.dev/cluster: "streams"
  serviceName: "streams-controller"
  template:
    metadata:
      annotations:
        slipway.dev/config-hash: "6d6279075f09"
        slipway.dev/node-hashes: "streams-controller-0=6d6279075f09"
        slipway.dev/dynamic-settings: "min.insync.replicas"
      labels:
        app.kubernetes.io/component: "controller"
        app.kubernetes.io/instance: "streams"
        app.kubernetes.io/managed-by: "slipway"
        app.kubernetes.io/name: "kafka"
        app.kubernetes.io/part-of: "streams"
        app.kubernetes.io/version: "4.3.1"
        slipway.dev/cluster: "streams"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "controller"
                  slipway.dev/cluster: "streams"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - "/etc/slipway/$(POD_NAME).properties"
        command:
        - "/bin/bash"
        - "/etc/slipway/start.sh"
        - "MkU3OEVBNTcwNTJENDM2Qg"
        - "/var/lib/kafka/data/logs"
        - "/opt/kafka/bin/kafka-server-start.sh"
        env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "EXTRA_ARGS"
          value: "-name kafkaServer"
        - name: "KAFKA_LOG4J_OPTS"
          value: "-Dlog4j2.configurationFile=/etc/slipway/log4j2.properties"
        - name: "KAFKA_OPTS"
          value: "-XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=5 -Dsun.net.inetaddr.negative.ttl=0"
        - name: "LOG_DIR"
          value: "/tmp/logs"
        image: "apache/kafka:4.3.1"
        imagePullPolicy: "IfNotPresent"
        name: "controller"
        ports:
        - containerPort: 9090
          name: "tcp-controller"
          protocol: "TCP"
        readinessProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "ask() { log=(/var/lib/kafka/data/logs/__cluster_metadata-0/*.log);\
              \ why='its metadata does not grow: it neither leads nor follows'; [[\
              \ ${log[-1]} -nt /proc/self ]]; }; until ask 2>/dev/null; do ((SECONDS\
              \ <= 5)) || { echo \"$why\"; exit 1; }; sleep 0.2; done"
          failureThreshold: 1
          periodSeconds: 10
          timeoutSeconds: 30
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - "bash"
            - "-c"
            - "ask() { log=(/var/lib/kafka/data/logs/__cluster_metadata-0/*.log);\
              \ why='its metadata does not grow: it neither leads nor follows'; [[\
              \ ${log[-1]} -nt /proc/self ]]; }; until ask 2>/dev/null; do ((SECONDS\
              \ <= 5)) || { echo \"$why\"; exit 1; }; sleep 0.2; done"
          failureThreshold: 86400
          periodSeconds: 1
          timeoutSeconds: 30
        volumeMounts:
        - mountPath: "/var/lib/kafka/data"
          name: "data"
        - mountPath: "/etc/slipway"
          name: "config"
          readOnly: true
        - mountPath: "/tmp"
          name: "scratch"
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: "OnRootMismatch"
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "streams-controller"
      terminationGracePeriodSeconds: 30
      volumes:
      - name: "config"
        secret:
          secretName: "streams-controller"
      - emptyDir: {}
        name: "scratch"
  updateStrategy:
    type: "OnDelete"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      annotations:
        slipway.dev/cluster-id: "MkU3OEVBNTcwNTJENDM2Qg"
        slipway.dev/quorum: "dynamic"
      labels:
        app.kubernetes.io/component: "controller"
        slipway.dev/cluster: "streams"
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "5Gi"
