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
  namespace: "platform"
data:
  form: "2"
  namespaces: ""
  plan.json: |
    {"apiVersion":"slipway.dev/plan-v1","plan":{
    "brokers":[
     {"config":{"name":"server.properties","settings":[{"key":"broker.id","origin":"TOPOLOGY","reason":"the broker's ordinal","value":"0"},{"key":"broker.id.generation.enable","origin":"TOPOLOGY","reason":"ids are ordinals","value":"false"},{"key":"listeners","origin":"TOPOLOGY","reason":"listen addresses of the broker","value":"CLIENT://:9092,INTERNAL://:9093,BALANCED://:9094,MACHINE://:9095,SHARED://:9096,ROUTED://:9097,NAMES://:9098,PROXIED://:9099,LOCAL://:9100"},{"key":"advertised.listeners","origin":"TOPOLOGY","reason":"addresses for clients","value":"CLIENT://orders-broker-0.orders-broker.platform.svc.cluster.local:9092,INTERNAL://orders-broker-0.orders-broker.platform.svc.cluster.local:9093,MACHINE://${slipway:SLIPWAY_MACHINE}:9594,SHARED://${slipway:SLIPWAY_MACHINE}:31980,ROUTED://orders-broker-0-routed.platform.svc.cluster.local:9097,NAMES://orders-broker-0-names.apps.svc.cluster.local:9098,PROXIED://kafka.example.com:9694,LOCAL://orders-broker-0.orders-broker.platform.svc.cluster.local:9100"},{"key":"listener.security.protocol.map","origin":"TOPOLOGY","reason":"all listeners are PLAINTEXT","value":"CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,BALANCED:PLAINTEXT,MACHINE:PLAINTEXT,SHARED:PLAINTEXT,ROUTED:PLAINTEXT,NAMES:PLAINTEXT,PROXIED:PLAINTEXT,LOCAL:PLAINTEXT"},{"key":"inter.broker.listener.name","origin":"TOPOLOGY","reason":"listener for traffic between brokers","value":"INTERNAL"},{"key":"zookeeper.connect","origin":"TOPOLOGY","reason":"every server, then the chroot","value":"orders-zookeeper-0.orders-zookeeper.platform.svc.cluster.local:2181,orders-zookeeper-1.orders-zookeeper.platform.svc.cluster.local:2181,orders-zookeeper-2.orders-zookeeper.platform.svc.cluster.local:2181"},{"key":"log.dirs","origin":"TOPOLOGY","reason":"in the node's storage","value":"/var/lib/kafka/data/logs"},{"key":"config.providers","origin":"TOPOLOGY","reason":"the address of its Kubernetes node","value":"slipway"},{"key":"config.providers.slipway.class","origin":"TOPOLOGY","reason":"the address of its Kubernetes node","value":"org.apache.kafka.common.config.provider.EnvVarConfigProvider"},{"key":"config.providers.slipway.param.allowlist.pattern","origin":"TOPOLOGY","reason":"the address of its Kubernetes node","value":"SLIPWAY_MACHINE"},{"key":"default.replication.factor","origin":"DEFAULT","reason":"3 replicas, or as many as there are brokers; with Kafka's default of 1, the loss of one disk loses data","value":"3"},{"key":"min.insync.replicas","origin":"DEFAULT","reason":"one less than the replicas: producers with acks=all continue while a broker restarts","value":"2"},{"key":"offsets.topic.replication.factor","origin":"DEFAULT","reason":"as many as for other topics; Kafka's default of 3 fails with fewer brokers","value":"3"},{"key":"transaction.state.log.replication.factor","origin":"DEFAULT","reason":"as many as for other topics; Kafka's default of 3 fails with fewer brokers","value":"3"},{"key":"transaction.state.log.min.isr","origin":"DEFAULT","reason":"one less than the replicas; Kafka's default of 2 fails with one broker","value":"2"},{"key":"zookeeper.connection.timeout.ms","origin":"DEFAULT","reason":"brokers and servers start at the same time; by default, a broker fails after zookeeper.session.timeout.ms","value":"120000"},{"key":"replica.fetch.backoff.ms","origin":"DEFAULT","reason":"a follower may fetch a new partition before its leader is ready; with Kafka's default of 1000, the first write with acks=all to a new topic, or after a change of leaders, may take a second","value":"500"}]},"id":0,"listeners":[{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9092},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9092},"inCluster":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9092},"listener":"CLIENT"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9093},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9093},"inCluster":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9093},"listener":"INTERNAL"},{"advertised":{"is":"OfLoadBalancer","port":9094,"service":"orders-broker-0-balanced-lb"},"bind":{"host":"","port":9094},"inCluster":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9094},"listener":"BALANCED"},{"advertised":{"is":"OfMachine","port":9594},"bind":{"host":"","port":9095},"inCluster":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9095},"listener":"MACHINE"},{"advertised":{"is":"OfMachine","port":31980,"service":"orders-broker-shared"},"bind":{"host":"","port":9096},"inCluster":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9096},"listener":"SHARED"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-0-routed.platform.svc.cluster.local","port":9097},"source":"SERVICE_NAME"},"bind":{"host":"","port":9097},"inCluster":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9097},"listener":"ROUTED"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-0-names.apps.svc.cluster.local","port":9098},"source":"SERVICE_NAME"},"bind":{"host":"","port":9098},"inCluster":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9098},"listener":"NAMES"},{"advertised":{"is":"Known","endpoint":{"host":"kafka.example.com","port":9694},"source":"GIVEN_HOST"},"bind":{"host":"","port":9099},"inCluster":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9099},"listener":"PROXIED"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9100},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9100},"inCluster":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9100},"listener":"LOCAL"}],"logDir":"/var/lib/kafka/data/logs","name":"orders-broker-0"},
     {"config":{"name":"server.properties","differing":[{"key":"broker.id","origin":"TOPOLOGY","reason":"the broker's ordinal","value":"1"},{"key":"advertised.listeners","origin":"TOPOLOGY","reason":"addresses for clients","value":"CLIENT://orders-broker-1.orders-broker.platform.svc.cluster.local:9092,INTERNAL://orders-broker-1.orders-broker.platform.svc.cluster.local:9093,MACHINE://${slipway:SLIPWAY_MACHINE}:9594,SHARED://${slipway:SLIPWAY_MACHINE}:31980,ROUTED://orders-broker-1-routed.platform.svc.cluster.local:9097,NAMES://orders-broker-1-names.apps.svc.cluster.local:9098,PROXIED://kafka.example.com:9695,LOCAL://orders-broker-1.orders-broker.platform.svc.cluster.local:9100"}]},"id":1,"listeners":[{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9092},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9092},"inCluster":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9092},"listener":"CLIENT"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9093},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9093},"inCluster":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9093},"listener":"INTERNAL"},{"advertised":{"is":"OfLoadBalancer","port":9095,"service":"orders-broker-1-balanced-lb"},"bind":{"host":"","port":9094},"inCluster":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9094},"listener":"BALANCED"},{"advertised":{"is":"OfMachine","port":9594},"bind":{"host":"","port":9095},"inCluster":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9095},"listener":"MACHINE"},{"advertised":{"is":"OfMachine","port":31980,"service":"orders-broker-shared"},"bind":{"host":"","port":9096},"inCluster":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9096},"listener":"SHARED"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-1-routed.platform.svc.cluster.local","port":9097},"source":"SERVICE_NAME"},"bind":{"host":"","port":9097},"inCluster":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9097},"listener":"ROUTED"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-1-names.apps.svc.cluster.local","port":9098},"source":"SERVICE_NAME"},"bind":{"host":"","port":9098},"inCluster":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9098},"listener":"NAMES"},{"advertised":{"is":"Known","endpoint":{"host":"kafka.example.com","port":9695},"source":"GIVEN_HOST"},"bind":{"host":"","port":9099},"inCluster":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9099},"listener":"PROXIED"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9100},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9100},"inCluster":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9100},"listener":"LOCAL"}],"logDir":"/var/lib/kafka/data/logs","name":"orders-broker-1"},
     {"config":{"name":"server.properties","differing":[{"key":"broker.id","origin":"TOPOLOGY","reason":"the broker's ordinal","value":"2"},{"key":"advertised.listeners","origin":"TOPOLOGY","reason":"addresses for clients","value":"CLIENT://orders-broker-2.orders-broker.platform.svc.cluster.local:9092,INTERNAL://orders-broker-2.orders-broker.platform.svc.cluster.local:9093,MACHINE://${slipway:SLIPWAY_MACHINE}:9594,SHARED://${slipway:SLIPWAY_MACHINE}:31980,ROUTED://orders-broker-2-routed.platform.svc.cluster.local:9097,NAMES://orders-broker-2-names.apps.svc.cluster.local:9098,PROXIED://kafka.example.com:9696,LOCAL://orders-broker-2.orders-broker.platform.svc.cluster.local:9100"}]},"id":2,"listeners":[{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9092},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9092},"inCluster":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9092},"listener":"CLIENT"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9093},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9093},"inCluster":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9093},"listener":"INTERNAL"},{"advertised":{"is":"OfLoadBalancer","port":9096,"service":"orders-broker-2-balanced-lb"},"bind":{"host":"","port":9094},"inCluster":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9094},"listener":"BALANCED"},{"advertised":{"is":"OfMachine","port":9594},"bind":{"host":"","port":9095},"inCluster":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9095},"listener":"MACHINE"},{"advertised":{"is":"OfMachine","port":31980,"service":"orders-broker-shared"},"bind":{"host":"","port":9096},"inCluster":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9096},"listener":"SHARED"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-2-routed.platform.svc.cluster.local","port":9097},"source":"SERVICE_NAME"},"bind":{"host":"","port":9097},"inCluster":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9097},"listener":"ROUTED"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-2-names.apps.svc.cluster.local","port":9098},"source":"SERVICE_NAME"},"bind":{"host":"","port":9098},"inCluster":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9098},"listener":"NAMES"},{"advertised":{"is":"Known","endpoint":{"host":"kafka.example.com","port":9696},"source":"GIVEN_HOST"},"bind":{"host":"","port":9099},"inCluster":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9099},"listener":"PROXIED"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9100},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9100},"inCluster":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9100},"listener":"LOCAL"}],"logDir":"/var/lib/kafka/data/logs","name":"orders-broker-2"}],
    "listeners":[
     {"audience":"CLIENTS","kafkaName":"CLIENT","name":"client","port":9092,"security":{"is":"Plaintext"}},
     {"audience":"BROKERS","kafkaName":"INTERNAL","name":"internal","port":9093,"security":{"is":"Plaintext"}},
     {"allotment":{"needs":{"is":"LoadBalancerOfOwn","step":1,"withNodePorts":true},"shares":[{"advertised":{"is":"OfLoadBalancer","port":9094,"service":"orders-broker-0-balanced-lb"},"port":9094,"service":"orders-broker-0-balanced-lb"},{"advertised":{"is":"OfLoadBalancer","port":9095,"service":"orders-broker-1-balanced-lb"},"port":9095,"service":"orders-broker-1-balanced-lb"},{"advertised":{"is":"OfLoadBalancer","port":9096,"service":"orders-broker-2-balanced-lb"},"port":9096,"service":"orders-broker-2-balanced-lb"}]},"audience":"OUTSIDERS","exposure":{"kind":"load-balancer-per-broker","addresses":[],"annotations":{},"local":false,"sourceRanges":[],"withoutNodePorts":false},"kafkaName":"BALANCED","name":"balanced","port":9094,"security":{"is":"Plaintext"}},
     {"allotment":{"needs":{"is":"PortOfOwnMachine","port":9594},"shares":[{"advertised":{"is":"OfMachine","port":9594},"port":9594},{"advertised":{"is":"OfMachine","port":9594},"port":9594},{"advertised":{"is":"OfMachine","port":9594},"port":9594}]},"audience":"OUTSIDERS","exposure":{"kind":"host-port","port":9594},"kafkaName":"MACHINE","name":"machine","port":9095,"security":{"is":"Plaintext"}},
     {"allotment":{"needs":{"is":"SharedNodePort","machineLabels":{},"port":31980},"shares":[{"advertised":{"is":"OfMachine","port":31980,"service":"orders-broker-shared"},"port":31980,"service":"orders-broker-shared"},{"advertised":{"is":"OfMachine","port":31980,"service":"orders-broker-shared"},"port":31980,"service":"orders-broker-shared"},{"advertised":{"is":"OfMachine","port":31980,"service":"orders-broker-shared"},"port":31980,"service":"orders-broker-shared"}]},"audience":"OUTSIDERS","exposure":{"kind":"shared-node-port","on":{},"port":31980},"kafkaName":"SHARED","name":"shared","port":9096,"security":{"is":"Plaintext"}},
     {"allotment":{"needs":{"is":"ServiceOfOwn"},"shares":[{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-0-routed.platform.svc.cluster.local","port":9097},"source":"SERVICE_NAME"},"port":9097,"service":"orders-broker-0-routed"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-1-routed.platform.svc.cluster.local","port":9097},"source":"SERVICE_NAME"},"port":9097,"service":"orders-broker-1-routed"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-2-routed.platform.svc.cluster.local","port":9097},"source":"SERVICE_NAME"},"port":9097,"service":"orders-broker-2-routed"}]},"audience":"OUTSIDERS","exposure":{"kind":"cluster-ip-per-broker"},"kafkaName":"ROUTED","name":"routed","port":9097,"security":{"is":"Plaintext"}},
     {"allotment":{"needs":{"is":"AliasOfOwn","bootstraps":[],"namespace":"apps"},"shares":[{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-0-names.apps.svc.cluster.local","port":9098},"source":"SERVICE_NAME"},"port":9098,"service":"orders-broker-0-names"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-1-names.apps.svc.cluster.local","port":9098},"source":"SERVICE_NAME"},"port":9098,"service":"orders-broker-1-names"},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-2-names.apps.svc.cluster.local","port":9098},"source":"SERVICE_NAME"},"port":9098,"service":"orders-broker-2-names"}]},"audience":"OUTSIDERS","exposure":{"kind":"external-names","bootstraps":[],"namespace":"apps"},"kafkaName":"NAMES","name":"names","port":9098,"security":{"is":"Plaintext"}},
     {"allotment":{"needs":{"is":"GivenAddress","firstPort":9694,"host":{"from":"host","host":"kafka.example.com"},"step":1},"shares":[{"advertised":{"is":"Known","endpoint":{"host":"kafka.example.com","port":9694},"source":"GIVEN_HOST"},"port":9694},{"advertised":{"is":"Known","endpoint":{"host":"kafka.example.com","port":9695},"source":"GIVEN_HOST"},"port":9695},{"advertised":{"is":"Known","endpoint":{"host":"kafka.example.com","port":9696},"source":"GIVEN_HOST"},"port":9696}]},"audience":"OUTSIDERS","exposure":{"kind":"given","from":9694,"host":{"from":"host","host":"kafka.example.com"}},"kafkaName":"PROXIED","name":"proxied","port":9099,"security":{"is":"Plaintext"}},
     {"allotment":{"needs":{"is":"ForwardedPort"},"shares":[{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-0.orders-broker.platform.svc.cluster.local","port":9100},"source":"CLUSTER_DNS"}},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-1.orders-broker.platform.svc.cluster.local","port":9100},"source":"CLUSTER_DNS"}},{"advertised":{"is":"Known","endpoint":{"host":"orders-broker-2.orders-broker.platform.svc.cluster.local","port":9100},"source":"CLUSTER_DNS"}}]},"audience":"OUTSIDERS","exposure":{"kind":"port-forward"},"kafkaName":"LOCAL","name":"local","port":9100,"security":{"is":"Plaintext"}}],
    "mesh":{"excludedPorts":[],"mesh":{"kind":"istio","controlPlane":"istio-system","dataPlane":"SIDECAR","restrictsEgress":false,"skipsPreflight":false,"trustDomain":"cluster.local"},"permissivePorts":[9094,9095,9096,9097,9098,9099],"quorumOnAllAddresses":true,"rules":{"authorizesOnServer":true,"delivery":"POD_ADDRESS","dotInIdentityAllowed":true,"outsiders":"PORT_PERMISSIVE","reservedPorts":[15000,15001,15002,15004,15006,15008,15009,15020,15021,15053,15090],"reservedUid":1337},"servedKinds":[]},
    "notes":[],
    "quorum":{"is":"Launched","chroot":"","servers":[{"client":{"host":"orders-zookeeper-0.orders-zookeeper.platform.svc.cluster.local","port":2181},"config":{"name":"zoo.cfg","settings":[{"key":"dataDir","origin":"TOPOLOGY","reason":"in the node's storage","value":"/data/zookeeper"},{"key":"clientPort","origin":"TOPOLOGY","reason":"port for brokers","value":"2181"},{"key":"server.1","origin":"TOPOLOGY","reason":"a voter of the quorum","value":"0.0.0.0:2888:3888"},{"key":"server.2","origin":"TOPOLOGY","reason":"a voter of the quorum","value":"orders-zookeeper-1.orders-zookeeper.platform.svc.cluster.local:2888:3888"},{"key":"server.3","origin":"TOPOLOGY","reason":"a voter of the quorum","value":"orders-zookeeper-2.orders-zookeeper.platform.svc.cluster.local:2888:3888"},{"key":"standaloneEnabled","origin":"TOPOLOGY","reason":"one server is a quorum of one, so it can grow","value":"false"},{"key":"tickTime","origin":"DEFAULT","reason":"the unit of ZooKeeper's timeouts, in milliseconds","value":"2000"},{"key":"initLimit","origin":"DEFAULT","reason":"ticks a follower may take to copy the leader's data: 20 s","value":"10"},{"key":"syncLimit","origin":"DEFAULT","reason":"ticks a follower may lag behind: 10 s","value":"5"},{"key":"autopurge.purgeInterval","origin":"DEFAULT","reason":"hours; by default, ZooKeeper never purges","value":"1"},{"key":"autopurge.snapRetainCount","origin":"DEFAULT","reason":"the minimum that ZooKeeper allows","value":"3"},{"key":"4lw.commands.whitelist","origin":"DEFAULT","reason":"commands of probes; ZooKeeper's default is only srvr","value":"srvr,mntr,ruok,stat,isro"},{"key":"admin.enableServer","origin":"DEFAULT","reason":"an HTTP server on port 8080 that is not needed","value":"false"},{"key":"electionPortBindRetry","origin":"DEFAULT","reason":"no limit: a server's own DNS name may not resolve yet when it starts","value":"0"}]},"dataDir":"/data/zookeeper","election":{"host":"orders-zookeeper-0.orders-zookeeper.platform.svc.cluster.local","port":3888},"id":1,"name":"orders-zookeeper-0","peer":{"host":"orders-zookeeper-0.orders-zookeeper.platform.svc.cluster.local","port":2888}},{"client":{"host":"orders-zookeeper-1.orders-zookeeper.platform.svc.cluster.local","port":2181},"config":{"name":"zoo.cfg","differing":[{"key":"server.1","origin":"TOPOLOGY","reason":"a voter of the quorum","value":"orders-zookeeper-0.orders-zookeeper.platform.svc.cluster.local:2888:3888"},{"key":"server.2","origin":"TOPOLOGY","reason":"a voter of the quorum","value":"0.0.0.0:2888:3888"}]},"dataDir":"/data/zookeeper","election":{"host":"orders-zookeeper-1.orders-zookeeper.platform.svc.cluster.local","port":3888},"id":2,"name":"orders-zookeeper-1","peer":{"host":"orders-zookeeper-1.orders-zookeeper.platform.svc.cluster.local","port":2888}},{"client":{"host":"orders-zookeeper-2.orders-zookeeper.platform.svc.cluster.local","port":2181},"config":{"name":"zoo.cfg","differing":[{"key":"server.1","origin":"TOPOLOGY","reason":"a voter of the quorum","value":"orders-zookeeper-0.orders-zookeeper.platform.svc.cluster.local:2888:3888"},{"key":"server.3","origin":"TOPOLOGY","reason":"a voter of the quorum","value":"0.0.0.0:2888:3888"}]},"dataDir":"/data/zookeeper","election":{"host":"orders-zookeeper-2.orders-zookeeper.platform.svc.cluster.local","port":3888},"id":3,"name":"orders-zookeeper-2","peer":{"host":"orders-zookeeper-2.orders-zookeeper.platform.svc.cluster.local","port":2888}}]},
    "target":"kubernetes",
    "topics":[],
    "traffic":[
     {"from":{"is":"Nodes","identity":{"name":"orders-zookeeper","namespace":"platform"},"role":"ZOOKEEPER"},"port":2888,"reason":"PEER","to":{"is":"Nodes","identity":{"name":"orders-zookeeper","namespace":"platform"},"role":"ZOOKEEPER"}},
     {"from":{"is":"Nodes","identity":{"name":"orders-zookeeper","namespace":"platform"},"role":"ZOOKEEPER"},"port":3888,"reason":"ELECTION","to":{"is":"Nodes","identity":{"name":"orders-zookeeper","namespace":"platform"},"role":"ZOOKEEPER"}},
     {"from":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"platform"},"role":"BROKER"},"port":2181,"reason":"CLIENT","to":{"is":"Nodes","identity":{"name":"orders-zookeeper","namespace":"platform"},"role":"ZOOKEEPER"}},
     {"from":{"is":"Machine"},"port":2181,"reason":"PROBE","to":{"is":"Nodes","identity":{"name":"orders-zookeeper","namespace":"platform"},"role":"ZOOKEEPER"}},
     {"from":{"is":"Machine"},"port":9092,"reason":"PROBE","to":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"platform"},"role":"BROKER"}},
     {"from":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"platform"},"role":"BROKER"},"port":9093,"reason":"INTER_BROKER","to":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"platform"},"role":"BROKER"}},
     {"from":{"is":"Outsiders"},"port":9094,"reason":"EXTERNAL","to":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"platform"},"role":"BROKER"}},
     {"from":{"is":"Outsiders"},"port":9095,"reason":"EXTERNAL","to":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"platform"},"role":"BROKER"}},
     {"from":{"is":"Outsiders"},"port":9096,"reason":"EXTERNAL","to":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"platform"},"role":"BROKER"}},
     {"from":{"is":"Outsiders"},"port":9097,"reason":"EXTERNAL","to":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"platform"},"role":"BROKER"}},
     {"from":{"is":"Outsiders"},"port":9098,"reason":"EXTERNAL","to":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"platform"},"role":"BROKER"}},
     {"from":{"is":"Outsiders"},"port":9099,"reason":"EXTERNAL","to":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"platform"},"role":"BROKER"}},
     {"from":{"is":"Machine"},"port":9100,"reason":"EXTERNAL","to":{"is":"Nodes","identity":{"name":"orders-broker","namespace":"platform"},"role":"BROKER"}}],
    "workloads":[
     {"clientService":"orders-zookeeper-client","fewest":2,"identity":{"name":"orders-zookeeper","namespace":"platform"},"image":"zookeeper:3.9.4","name":"orders-zookeeper","ports":[{"name":"tcp-client","number":2181,"purpose":"brokers and probes"},{"name":"tcp-peer","number":2888,"purpose":"followers of the leader"},{"name":"tcp-election","number":3888,"purpose":"leader election"}],"role":"ZOOKEEPER","uid":1000},
     {"clientService":"orders-bootstrap","fewest":1,"identity":{"name":"orders-broker","namespace":"platform"},"image":"apache/kafka:3.9.2","name":"orders-broker","ports":[{"name":"tcp-client","number":9092,"purpose":"clients inside the cluster"},{"name":"tcp-internal","number":9093,"purpose":"the brokers among themselves"},{"name":"tcp-balanced","number":9094,"purpose":"clients outside the cluster"},{"name":"tcp-machine","number":9095,"purpose":"clients outside the cluster"},{"name":"tcp-shared","number":9096,"purpose":"clients outside the cluster"},{"name":"tcp-routed","number":9097,"purpose":"clients outside the cluster"},{"name":"tcp-names","number":9098,"purpose":"clients outside the cluster"},{"name":"tcp-proxied","number":9099,"purpose":"clients outside the cluster"},{"name":"tcp-local","number":9100,"purpose":"clients outside the cluster"}],"role":"BROKER","uid":1000}]}}
  server-version: "1.34"
  spec.json: |
    {
      "apiVersion" : "slipway.dev/v1",
      "spec" : {
        "name" : "orders",
        "namespaces" : {
          "existing" : true,
          "kafka" : "platform",
          "zookeeper" : "platform"
        },
        "quorum" : {
          "kind" : "zookeeper",
          "servers" : 3,
          "version" : "3.9.4",
          "chroot" : "",
          "storage" : {
            "kind" : "ephemeral"
          }
        },
        "kafka" : {
          "brokers" : 3,
          "version" : "3.9.2",
          "clientPort" : 9092,
          "internalPort" : 9093,
          "storage" : {
            "kind" : "ephemeral"
          }
        },
        "mesh" : {
          "kind" : "istio",
          "controlPlane" : "istio-system",
          "dataPlane" : "SIDECAR",
          "restrictsEgress" : false,
          "skipsPreflight" : false,
          "trustDomain" : "cluster.local"
        },
        "listeners" : [ {
          "name" : "balanced",
          "exposure" : {
            "kind" : "load-balancer-per-broker",
            "local" : false,
            "withoutNodePorts" : false
          }
        }, {
          "name" : "machine",
          "exposure" : {
            "kind" : "host-port",
            "port" : 9594
          }
        }, {
          "name" : "shared",
          "exposure" : {
            "kind" : "shared-node-port",
            "port" : 31980
          }
        }, {
          "name" : "routed",
          "exposure" : {
            "kind" : "cluster-ip-per-broker"
          }
        }, {
          "name" : "names",
          "exposure" : {
            "kind" : "external-names",
            "namespace" : "apps"
          }
        }, {
          "name" : "proxied",
          "exposure" : {
            "kind" : "given",
            "from" : 9694,
            "host" : {
              "from" : "host",
              "host" : "kafka.example.com"
            }
          }
        }, {
          "name" : "local",
          "exposure" : {
            "kind" : "port-forward"
          }
        } ]
      }
    }
