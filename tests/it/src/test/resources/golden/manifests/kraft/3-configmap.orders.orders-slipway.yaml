---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/component: "cluster"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "orders"
  name: "orders-slipway"
  namespace: "orders"
data:
  cluster-id: "MkU3OEVBNTcwNTJENDM2Qg"
  form: "2"
  namespaces: "orders"
  plan.json: |
    {"apiVersion":"slipway.dev/plan-v1","plan":{
    "brokers":[
     {"config":{"name":"server.properties","settings":[{"key":"process.roles","origin":"TOPOLOGY","reason":"roles of the node","value":"broker"},{"key":"node.id","origin":"TOPOLOGY","reason":"brokers and controllers have different ids","value":"0"},{"key":"listeners","origin":"TOPOLOGY","reason":"listen addresses of the broker","value":"CLIENT://:9092,INTERNAL://:9093,EXTERNAL://:9094"},{"key":"advertised.listeners","origin":"TOPOLOGY","reason":"addresses for clients","value":"CLIENT://orders-broker-0.orders-broker.orders.svc.cluster.local:9092,INTERNAL://orders-broker-0.orders-broker.orders.svc.cluster.local:9093,EXTERNAL://${slipway:SLIPWAY_MACHINE}:9094"},{"key":"listener.security.protocol.map","origin":"TOPOLOGY","reason":"all listeners are PLAINTEXT","value":"CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT"},{"key":"inter.broker.listener.name","origin":"TOPOLOGY","reason":"listener for traffic between brokers","value":"INTERNAL"},{"key":"controller.quorum.bootstrap.servers","origin":"TOPOLOGY","reason":"addresses of the controllers","value":"orders-controller-0.orders-controller.orders.svc.cluster.local:9090,orders-controller-1.orders-controller.orders.svc.cluster.local:9090,orders-controller-2.orders-controller.orders.svc.cluster.local:9090,orders-controller.orders.svc.cluster.local:9090"},{"key":"controller.listener.names","origin":"TOPOLOGY","reason":"listener of the controllers","value":"CONTROLLER"},{"key":"log.dirs","origin":"TOPOLOGY","reason":"in the node's storage","value":"/var/lib/kafka/data/logs"},{"key":"config.providers","origin":"TOPOLOGY","reason":"the address of its Kubernetes node","value":"slipway"},{"key":"config.providers.slipway.class","origin":"TOPOLOGY","reason":"the address of its Kubernetes node","value":"org.apache.kafka.common.config.provider.EnvVarConfigProvider"},{"key":"config.providers.slipway.param.allowlist.pattern","origin":"TOPOLOGY","reason":"the address of its Kubernetes node","value":"SLIPWAY_MACHINE"},{"key":"default.replication.factor","origin":"DEFAULT","reason":"3 replicas, or as many as there are brokers; with Kafka's default of 1, the loss of one disk loses data","value":"3"},{"key":"min.insync.replicas","origin":"DEFAULT","reason":"one less than the replicas: producers with acks=all continue while a broker restarts","value":"2"},{"key":"offsets.topic.replication.factor","origin":"DEFAULT","reason":"as many as for other topics; Kafka's default of 3 fails with fewer brokers","value":"3"},{"key":"transaction.state.log.replication.factor","origin":"DEFAULT","reason":"as many as for other topics; Kafka's default of 3 fails with fewer brokers","value":"3"},{"key":"transaction.state.log.min.isr","origin":"DEFAULT","reason":"one less than the replicas; Kafka's default of 2 fails with one broker","value":"2"},{"key":"replica.fetch.backoff.ms","origin":"DEFAULT","reason":"a follower may fetch a new partition before its leader is ready; with Kafka's default of 1000, the first write with acks=all to a new topic, or after a change of leaders, may take a second","value":"500"}]},"id":0,"listeners":[{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-0.orders-broker.orders.svc.cluster.local","port":9092},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9092},"inCluster":{"host":"orders-broker-0.orders-broker.orders.svc.cluster.local","port":9092},"listener":"CLIENT"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-0.orders-broker.orders.svc.cluster.local","port":9093},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9093},"inCluster":{"host":"orders-broker-0.orders-broker.orders.svc.cluster.local","port":9093},"listener":"INTERNAL"},{"advertised":{"is":"OfMachine","port":9094},"bind":{"host":"","port":9094},"inCluster":{"host":"orders-broker-0.orders-broker.orders.svc.cluster.local","port":9094},"listener":"EXTERNAL"}],"logDir":"/var/lib/kafka/data/logs","name":"orders-broker-0"},
     {"config":{"name":"server.properties","differing":[{"key":"node.id","origin":"TOPOLOGY","reason":"brokers and controllers have different ids","value":"1"},{"key":"advertised.listeners","origin":"TOPOLOGY","reason":"addresses for clients","value":"CLIENT://orders-broker-1.orders-broker.orders.svc.cluster.local:9092,INTERNAL://orders-broker-1.orders-broker.orders.svc.cluster.local:9093,EXTERNAL://${slipway:SLIPWAY_MACHINE}:9094"}]},"id":1,"listeners":[{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-1.orders-broker.orders.svc.cluster.local","port":9092},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9092},"inCluster":{"host":"orders-broker-1.orders-broker.orders.svc.cluster.local","port":9092},"listener":"CLIENT"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-1.orders-broker.orders.svc.cluster.local","port":9093},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9093},"inCluster":{"host":"orders-broker-1.orders-broker.orders.svc.cluster.local","port":9093},"listener":"INTERNAL"},{"advertised":{"is":"OfMachine","port":9094},"bind":{"host":"","port":9094},"inCluster":{"host":"orders-broker-1.orders-broker.orders.svc.cluster.local","port":9094},"listener":"EXTERNAL"}],"logDir":"/var/lib/kafka/data/logs","name":"orders-broker-1"},
     {"config":{"name":"server.properties","differing":[{"key":"node.id","origin":"TOPOLOGY","reason":"brokers and controllers have different ids","value":"2"},{"key":"advertised.listeners","origin":"TOPOLOGY","reason":"addresses for clients","value":"CLIENT://orders-broker-2.orders-broker.orders.svc.cluster.local:9092,INTERNAL://orders-broker-2.orders-broker.orders.svc.cluster.local:9093,EXTERNAL://${slipway:SLIPWAY_MACHINE}:9094"}]},"id":2,"listeners":[{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-2.orders-broker.orders.svc.cluster.local","port":9092},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9092},"inCluster":{"host":"orders-broker-2.orders-broker.orders.svc.cluster.local","port":9092},"listener":"CLIENT"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-2.orders-broker.orders.svc.cluster.local","port":9093},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9093},"inCluster":{"host":"orders-broker-2.orders-broker.orders.svc.cluster.local","port":9093},"listener":"INTERNAL"},{"advertised":{"is":"OfMachine","port":9094},"bind":{"host":"","port":9094},"inCluster":{"host":"orders-broker-2.orders-broker.orders.svc.cluster.local","port":9094},"listener":"EXTERNAL"}],"logDir":"/var/lib/kafka/data/logs","name":"orders-broker-2"}],
    "listeners":[
     {"audience":"CLIENTS","kafkaName":"CLIENT","name":"client","port":9092,"security":{"is":"Plaintext"}},
     {"audience":"BROKERS","kafkaName":"INTERNAL","name":"internal","port":9093,"security":{"is":"Plaintext"}},
     {"allotment":{"needs":{"is":"PortOfOwnMachine"},"shares":[{"advertised":{"is":"OfMachine","port":9094},"port":9094},{"advertised":{"is":"OfMachine","port":9094},"port":9094},{"advertised":{"is":"OfMachine","port":9094},"port":9094}]},"audience":"OUTSIDERS","exposure":{"kind":"host-port"},"kafkaName":"EXTERNAL","name":"external","port":9094,"security":{"is":"Plaintext"}}],
    "notes":[],
    "quorum":{"is":"Kraft","clusterId":"MkU3OEVBNTcwNTJENDM2Qg","controllers":[{"config":{"name":"server.properties","settings":[{"key":"process.roles","origin":"TOPOLOGY","reason":"roles of the node","value":"controller"},{"key":"node.id","origin":"TOPOLOGY","reason":"brokers and controllers have different ids","value":"10000"},{"key":"listeners","origin":"TOPOLOGY","reason":"listen address of the controller","value":"CONTROLLER://:9090"},{"key":"listener.security.protocol.map","origin":"TOPOLOGY","reason":"all listeners are PLAINTEXT","value":"CONTROLLER:PLAINTEXT"},{"key":"controller.quorum.bootstrap.servers","origin":"TOPOLOGY","reason":"addresses of the controllers","value":"orders-controller-0.orders-controller.orders.svc.cluster.local:9090,orders-controller-1.orders-controller.orders.svc.cluster.local:9090,orders-controller-2.orders-controller.orders.svc.cluster.local:9090,orders-controller.orders.svc.cluster.local:9090"},{"key":"controller.listener.names","origin":"TOPOLOGY","reason":"listener of the controllers","value":"CONTROLLER"},{"key":"log.dirs","origin":"TOPOLOGY","reason":"in the node's storage","value":"/var/lib/kafka/data/logs"},{"key":"default.replication.factor","origin":"DEFAULT","reason":"3 replicas, or as many as there are brokers; with Kafka's default of 1, the loss of one disk loses data","value":"3"},{"key":"min.insync.replicas","origin":"DEFAULT","reason":"one less than the replicas: producers with acks=all continue while a broker restarts","value":"2"},{"key":"offsets.topic.replication.factor","origin":"DEFAULT","reason":"as many as for other topics; Kafka's default of 3 fails with fewer brokers","value":"3"},{"key":"transaction.state.log.replication.factor","origin":"DEFAULT","reason":"as many as for other topics; Kafka's default of 3 fails with fewer brokers","value":"3"},{"key":"transaction.state.log.min.isr","origin":"DEFAULT","reason":"one less than the replicas; Kafka's default of 2 fails with one broker","value":"2"},{"key":"replica.fetch.backoff.ms","origin":"DEFAULT","reason":"a follower may fetch a new partition before its leader is ready; with Kafka's default of 1000, the first write with acks=all to a new topic, or after a change of leaders, may take a second","value":"500"}]},"door":{"host":"orders-controller-0.orders-controller.orders.svc.cluster.local","port":9090},"id":10000,"logDir":"/var/lib/kafka/data/logs","name":"orders-controller-0"},{"config":{"name":"server.properties","differing":[{"key":"node.id","origin":"TOPOLOGY","reason":"brokers and controllers have different ids","value":"10001"}]},"door":{"host":"orders-controller-1.orders-controller.orders.svc.cluster.local","port":9090},"id":10001,"logDir":"/var/lib/kafka/data/logs","name":"orders-controller-1"},{"config":{"name":"server.properties","differing":[{"key":"node.id","origin":"TOPOLOGY","reason":"brokers and controllers have different ids","value":"10002"}]},"door":{"host":"orders-controller-2.orders-controller.orders.svc.cluster.local","port":9090},"id":10002,"logDir":"/var/lib/kafka/data/logs","name":"orders-controller-2"}],"members":[{"door":{"host":"orders-controller-0.orders-controller.orders.svc.cluster.local","port":9090},"id":10000},{"door":{"host":"orders-controller-1.orders-controller.orders.svc.cluster.local","port":9090},"id":10001},{"door":{"host":"orders-controller-2.orders-controller.orders.svc.cluster.local","port":9090},"id":10002}],"voters":[{"door":{"host":"orders-controller-0.orders-controller.orders.svc.cluster.local","port":9090},"id":10000},{"door":{"host":"orders-controller-1.orders-controller.orders.svc.cluster.local","port":9090},"id":10001},{"door":{"host":"orders-controller-2.orders-controller.orders.svc.cluster.local","port":9090},"id":10002}]},
    "target":"kubernetes",
    "topics":[],
    "traffic":[
     {"from":{"is":"Nodes","identity":{"name":"orders-controller","namespace":"orders"},"role":"CONTROLLER"},"port":9090,"reason":"METADATA","to":{"is":"Nodes","identity":{"name":"orders-controller","namespace":"orders"},"role":"CONTROLLER"}},
     {"from":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"orders"},"role":"BROKER"},"port":9090,"reason":"METADATA","to":{"is":"Nodes","identity":{"name":"orders-controller","namespace":"orders"},"role":"CONTROLLER"}},
     {"from":{"is":"Machine"},"port":9090,"reason":"PROBE","to":{"is":"Nodes","identity":{"name":"orders-controller","namespace":"orders"},"role":"CONTROLLER"}},
     {"from":{"is":"Machine"},"port":9092,"reason":"PROBE","to":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"orders"},"role":"BROKER"}},
     {"from":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"orders"},"role":"BROKER"},"port":9093,"reason":"INTER_BROKER","to":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"orders"},"role":"BROKER"}},
     {"from":{"is":"Outsiders"},"port":9094,"reason":"EXTERNAL","to":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"orders"},"role":"BROKER"}}],
    "workloads":[
     {"clientService":"orders-controller-client","fewest":2,"identity":{"name":"orders-controller","namespace":"orders"},"image":"apache/kafka:3.9.2","name":"orders-controller","ports":[{"name":"tcp-controller","number":9090,"purpose":"controllers and brokers"}],"role":"CONTROLLER","uid":1000},
     {"clientService":"orders-bootstrap","fewest":1,"identity":{"name":"orders-broker","namespace":"orders"},"image":"apache/kafka:3.9.2","name":"orders-broker","ports":[{"name":"tcp-client","number":9092,"purpose":"clients inside the cluster"},{"name":"tcp-internal","number":9093,"purpose":"the brokers among themselves"},{"name":"tcp-external","number":9094,"purpose":"clients outside the cluster"}],"role":"BROKER","uid":1000}]}}
  quorum-members: "3"
  server-version: "1.34"
  spec.json: |
    {
      "apiVersion" : "slipway.dev/v1",
      "spec" : {
        "name" : "orders",
        "namespaces" : {
          "existing" : false,
          "kafka" : "orders",
          "zookeeper" : "orders"
        },
        "quorum" : {
          "kind" : "kraft",
          "controllers" : 3,
          "storage" : {
            "kind" : "persistent",
            "size" : "5Gi"
          }
        },
        "kafka" : {
          "brokers" : 3,
          "version" : "3.9.2",
          "clientPort" : 9092,
          "internalPort" : 9093,
          "storage" : {
            "kind" : "persistent",
            "size" : "100Gi"
          }
        },
        "listeners" : [ {
          "name" : "external",
          "exposure" : {
            "kind" : "host-port"
          }
        } ]
      }
    }
