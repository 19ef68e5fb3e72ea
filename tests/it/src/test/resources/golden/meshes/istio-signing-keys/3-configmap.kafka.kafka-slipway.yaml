---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/component: "cluster"
    app.kubernetes.io/instance: "kafka"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "kafka"
    app.kubernetes.io/version: "3.9.2"
    slipway.dev/cluster: "kafka"
  name: "kafka-slipway"
  namespace: "kafka"
data:
  cluster-id: "MkU3OEVBNTcwNTJENDM2Qg"
  form: "2"
  namespaces: "kafka"
  plan.json: |
    {"apiVersion":"slipway.dev/plan-v1","plan":{
    "brokers":[
     {"config":{"name":"server.properties","settings":[{"key":"process.roles","origin":"TOPOLOGY","reason":"roles of the node","value":"broker,controller"},{"key":"node.id","origin":"TOPOLOGY","reason":"brokers and controllers have different ids","value":"0"},{"key":"listeners","origin":"TOPOLOGY","reason":"listen addresses of the broker","value":"CLIENT://:9092,INTERNAL://:9093,SSO0://:9100,SSO1://:9101,SSO2://:9102,CONTROLLER://:9090"},{"key":"advertised.listeners","origin":"TOPOLOGY","reason":"addresses for clients","value":"CLIENT://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9092,INTERNAL://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9093,SSO0://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9100,SSO1://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9101,SSO2://kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9102"},{"key":"listener.security.protocol.map","origin":"TOPOLOGY","reason":"the cluster is secured","value":"CLIENT:SASL_PLAINTEXT,INTERNAL:SSL,SSO0:SASL_SSL,SSO1:SASL_SSL,SSO2:SASL_SSL,CONTROLLER:SSL"},{"key":"inter.broker.listener.name","origin":"TOPOLOGY","reason":"listener for traffic between brokers","value":"INTERNAL"},{"key":"ssl.keystore.type","origin":"TOPOLOGY","reason":"listeners use TLS","value":"PEM"},{"key":"ssl.keystore.location","origin":"TOPOLOGY","reason":"listeners use TLS","value":"/etc/slipway-tls/slipway-node.pem"},{"key":"ssl.truststore.type","origin":"TOPOLOGY","reason":"listeners use TLS","value":"PEM"},{"key":"ssl.truststore.location","origin":"TOPOLOGY","reason":"listeners use TLS","value":"/etc/slipway-tls/trusted.crt"},{"key":"ssl.allow.dn.changes","origin":"TOPOLOGY","reason":"certificates are replaced without a restart","value":"true"},{"key":"ssl.allow.san.changes","origin":"TOPOLOGY","reason":"certificates are replaced without a restart","value":"true"},{"key":"ssl.client.auth","origin":"TOPOLOGY","reason":"clients authenticate","value":"required"},{"key":"ssl.principal.mapping.rules","origin":"TOPOLOGY","reason":"clients authenticate","value":"RULE:^CN=([^,]+)$/$1/"},{"key":"authorizer.class.name","origin":"TOPOLOGY","reason":"users have the permissions of the specification","value":"org.apache.kafka.metadata.authorizer.StandardAuthorizer"},{"key":"super.users","origin":"TOPOLOGY","reason":"users have the permissions of the specification","value":"User:slipway;User:slipway-node"},{"key":"listener.name.client.ssl.client.auth","origin":"TOPOLOGY","reason":"clients need no certificate","value":"none"},{"key":"listener.name.client.sasl.enabled.mechanisms","origin":"TOPOLOGY","reason":"clients authenticate","value":"SCRAM-SHA-512"},{"key":"listener.name.client.scram-sha-512.sasl.jaas.config","origin":"TOPOLOGY","reason":"clients authenticate"},{"key":"listener.name.sso0.ssl.keystore.location","origin":"TOPOLOGY","reason":"certificates are replaced without a restart","value":"/etc/slipway-tls/listener_sso0.pem"},{"key":"listener.name.sso0.ssl.client.auth","origin":"TOPOLOGY","reason":"clients need no certificate","value":"none"},{"key":"listener.name.sso0.sasl.enabled.mechanisms","origin":"TOPOLOGY","reason":"clients authenticate","value":"OAUTHBEARER,SCRAM-SHA-512"},{"key":"listener.name.sso0.scram-sha-512.sasl.jaas.config","origin":"TOPOLOGY","reason":"clients authenticate"},{"key":"listener.name.sso0.oauthbearer.sasl.jaas.config","origin":"TOPOLOGY","reason":"clients authenticate with tokens"},{"key":"listener.name.sso0.oauthbearer.sasl.server.callback.handler.class","origin":"TOPOLOGY","reason":"no token has the name of a node or of Slipway","value":"dev.slipway.verify.internal.token.ProviderTokenHandler"},{"key":"listener.name.sso0.sasl.oauthbearer.jwks.endpoint.url","origin":"TOPOLOGY","reason":"clients authenticate with tokens","value":"https://login.example.com/keys"},{"key":"listener.name.sso0.sasl.oauthbearer.expected.issuer","origin":"TOPOLOGY","reason":"clients authenticate with tokens","value":"https://login.example.com/keys"},{"key":"listener.name.sso0.sasl.oauthbearer.expected.audience","origin":"TOPOLOGY","reason":"tokens for other programs are refused","value":"kafka"},{"key":"listener.name.sso0.sasl.oauthbearer.sub.claim.name","origin":"TOPOLOGY","reason":"clients authenticate with tokens","value":"sub"},{"key":"listener.name.sso1.ssl.keystore.location","origin":"TOPOLOGY","reason":"certificates are replaced without a restart","value":"/etc/slipway-tls/listener_sso1.pem"},{"key":"listener.name.sso1.ssl.client.auth","origin":"TOPOLOGY","reason":"clients need no certificate","value":"none"},{"key":"listener.name.sso1.sasl.enabled.mechanisms","origin":"TOPOLOGY","reason":"clients authenticate","value":"OAUTHBEARER,SCRAM-SHA-512"},{"key":"listener.name.sso1.scram-sha-512.sasl.jaas.config","origin":"TOPOLOGY","reason":"clients authenticate"},{"key":"listener.name.sso1.oauthbearer.sasl.jaas.config","origin":"TOPOLOGY","reason":"clients authenticate with tokens"},{"key":"listener.name.sso1.oauthbearer.sasl.server.callback.handler.class","origin":"TOPOLOGY","reason":"no token has the name of a node or of Slipway","value":"dev.slipway.verify.internal.token.QualifyingTokenHandler"},{"key":"listener.name.sso1.sasl.oauthbearer.jwks.endpoint.url","origin":"TOPOLOGY","reason":"clients authenticate with tokens","value":"https://203.0.113.7:8443/keys"},{"key":"listener.name.sso1.sasl.oauthbearer.expected.issuer","origin":"TOPOLOGY","reason":"clients authenticate with tokens","value":"https://203.0.113.7:8443/keys"},{"key":"listener.name.sso1.sasl.oauthbearer.expected.audience","origin":"TOPOLOGY","reason":"tokens for other programs are refused","value":"kafka"},{"key":"listener.name.sso1.sasl.oauthbearer.sub.claim.name","origin":"TOPOLOGY","reason":"clients authenticate with tokens","value":"sub"},{"key":"listener.name.sso2.ssl.keystore.location","origin":"TOPOLOGY","reason":"certificates are replaced without a restart","value":"/etc/slipway-tls/listener_sso2.pem"},{"key":"listener.name.sso2.ssl.client.auth","origin":"TOPOLOGY","reason":"clients need no certificate","value":"none"},{"key":"listener.name.sso2.sasl.enabled.mechanisms","origin":"TOPOLOGY","reason":"clients authenticate","value":"OAUTHBEARER,SCRAM-SHA-512"},{"key":"listener.name.sso2.scram-sha-512.sasl.jaas.config","origin":"TOPOLOGY","reason":"clients authenticate"},{"key":"listener.name.sso2.oauthbearer.sasl.jaas.config","origin":"TOPOLOGY","reason":"clients authenticate with tokens"},{"key":"listener.name.sso2.oauthbearer.sasl.server.callback.handler.class","origin":"TOPOLOGY","reason":"no token has the name of a node or of Slipway","value":"dev.slipway.verify.internal.token.QualifyingTokenHandler"},{"key":"listener.name.sso2.sasl.oauthbearer.jwks.endpoint.url","origin":"TOPOLOGY","reason":"clients authenticate with tokens","value":"http://keycloak.auth.svc:8080/keys"},{"key":"listener.name.sso2.sasl.oauthbearer.expected.issuer","origin":"TOPOLOGY","reason":"clients authenticate with tokens","value":"http://keycloak.auth.svc:8080/keys"},{"key":"listener.name.sso2.sasl.oauthbearer.expected.audience","origin":"TOPOLOGY","reason":"tokens for other programs are refused","value":"kafka"},{"key":"listener.name.sso2.sasl.oauthbearer.sub.claim.name","origin":"TOPOLOGY","reason":"clients authenticate with tokens","value":"sub"},{"key":"controller.quorum.bootstrap.servers","origin":"TOPOLOGY","reason":"addresses of the controllers","value":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local:9090,kafka-broker.kafka.svc.cluster.local:9090"},{"key":"controller.listener.names","origin":"TOPOLOGY","reason":"listener of the controllers","value":"CONTROLLER"},{"key":"log.dirs","origin":"TOPOLOGY","reason":"in the node's storage","value":"/var/lib/kafka/data/logs"},{"key":"default.replication.factor","origin":"DEFAULT","reason":"3 replicas, or as many as there are brokers; with Kafka's default of 1, the loss of one disk loses data","value":"1"},{"key":"min.insync.replicas","origin":"DEFAULT","reason":"one less than the replicas: producers with acks=all continue while a broker restarts","value":"1"},{"key":"offsets.topic.replication.factor","origin":"DEFAULT","reason":"as many as for other topics; Kafka's default of 3 fails with fewer brokers","value":"1"},{"key":"transaction.state.log.replication.factor","origin":"DEFAULT","reason":"as many as for other topics; Kafka's default of 3 fails with fewer brokers","value":"1"},{"key":"transaction.state.log.min.isr","origin":"DEFAULT","reason":"one less than the replicas; Kafka's default of 2 fails with one broker","value":"1"},{"key":"replica.fetch.backoff.ms","origin":"DEFAULT","reason":"a follower may fetch a new partition before its leader is ready; with Kafka's default of 1000, the first write with acks=all to a new topic, or after a change of leaders, may take a second","value":"500"}]},"id":0,"listeners":[{"advertised":{"is":"Known","endpoint":{"host":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local","port":9092},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9092},"inCluster":{"host":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local","port":9092},"listener":"CLIENT"},{"advertised":{"is":"Known","endpoint":{"host":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local","port":9093},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9093},"inCluster":{"host":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local","port":9093},"listener":"INTERNAL"},{"advertised":{"is":"Known","endpoint":{"host":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local","port":9100},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9100},"inCluster":{"host":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local","port":9100},"listener":"SSO0"},{"advertised":{"is":"Known","endpoint":{"host":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local","port":9101},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9101},"inCluster":{"host":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local","port":9101},"listener":"SSO1"},{"advertised":{"is":"Known","endpoint":{"host":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local","port":9102},"source":"CLUSTER_DNS"},"bind":{"host":"","port":9102},"inCluster":{"host":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local","port":9102},"listener":"SSO2"}],"logDir":"/var/lib/kafka/data/logs","name":"kafka-broker-0"}],
    "listeners":[
     {"audience":"CLIENTS","kafkaName":"CLIENT","name":"client","port":9092,"security":{"is":"Sasl","tls":false,"tokens":false}},
     {"audience":"BROKERS","kafkaName":"INTERNAL","name":"internal","port":9093,"security":{"is":"MutualTls","folder":"/etc/slipway-tls"}},
     {"audience":"CLIENTS","kafkaName":"SSO0","name":"sso0","port":9100,"security":{"is":"OAuth","tls":true}},
     {"audience":"CLIENTS","kafkaName":"SSO1","name":"sso1","port":9101,"security":{"is":"OAuth","tls":true}},
     {"audience":"CLIENTS","kafkaName":"SSO2","name":"sso2","port":9102,"security":{"is":"OAuth","tls":true}}],
    "mesh":{"excludedPorts":[],"mesh":{"kind":"istio","controlPlane":"istio-system","dataPlane":"SIDECAR","restrictsEgress":true,"skipsPreflight":false,"trustDomain":"cluster.local"},"permissivePorts":[],"quorumOnAllAddresses":false,"rules":{"authorizesOnServer":true,"delivery":"POD_ADDRESS","dotInIdentityAllowed":true,"outsiders":"PORT_PERMISSIVE","reservedPorts":[15000,15001,15002,15004,15006,15008,15009,15020,15021,15053,15090],"reservedUid":1337},"servedKinds":[]},
    "notes":[],
    "quorum":{"is":"Kraft","clusterId":"MkU3OEVBNTcwNTJENDM2Qg","controllers":[],"members":[{"door":{"host":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local","port":9090},"id":0},{"door":{"host":"kafka-broker-1.kafka-broker.kafka.svc.cluster.local","port":9090},"id":1},{"door":{"host":"kafka-broker-2.kafka-broker.kafka.svc.cluster.local","port":9090},"id":2}],"voters":[{"door":{"host":"kafka-broker-0.kafka-broker.kafka.svc.cluster.local","port":9090},"id":0}]},
    "target":"kubernetes",
    "topics":[],
    "traffic":[
     {"from":{"is":"Nodes","identity":{"name":"kafka-broker","namespace":"kafka"},"role":"BROKER"},"port":9090,"reason":"METADATA","to":{"is":"Nodes","identity":{"name":"kafka-broker","namespace":"kafka"},"role":"BROKER"}},
     {"from":{"is":"Machine"},"port":9092,"reason":"PROBE","to":{"is":"Nodes","identity":{"name":"kafka-broker","namespace":"kafka"},"role":"BROKER"}},
     {"from":{"is":"Nodes","identity":{"name":"kafka-broker","namespace":"kafka"},"role":"BROKER"},"port":9093,"reason":"INTER_BROKER","to":{"is":"Nodes","identity":{"name":"kafka-broker","namespace":"kafka"},"role":"BROKER"}},
     {"from":{"is":"Machine"},"port":9100,"reason":"PROBE","to":{"is":"Nodes","identity":{"name":"kafka-broker","namespace":"kafka"},"role":"BROKER"}},
     {"from":{"is":"Machine"},"port":9101,"reason":"PROBE","to":{"is":"Nodes","identity":{"name":"kafka-broker","namespace":"kafka"},"role":"BROKER"}},
     {"from":{"is":"Machine"},"port":9102,"reason":"PROBE","to":{"is":"Nodes","identity":{"name":"kafka-broker","namespace":"kafka"},"role":"BROKER"}},
     {"from":{"is":"Nodes","identity":{"name":"kafka-broker","namespace":"kafka"},"role":"BROKER"},"port":443,"reason":"CLIENT","to":{"is":"Elsewhere","host":"login.example.com"}},
     {"from":{"is":"Nodes","identity":{"name":"kafka-broker","namespace":"kafka"},"role":"BROKER"},"port":8443,"reason":"CLIENT","to":{"is":"Elsewhere","host":"203.0.113.7"}},
     {"from":{"is":"Nodes","identity":{"name":"kafka-broker","namespace":"kafka"},"role":"BROKER"},"port":8080,"reason":"CLIENT","to":{"is":"Elsewhere","host":"keycloak.auth.svc"}}],
    "workloads":[
     {"clientService":"kafka-bootstrap","fewest":1,"identity":{"name":"kafka-broker","namespace":"kafka"},"image":"apache/kafka:3.9.2","name":"kafka-broker","ports":[{"name":"tcp-client","number":9092,"purpose":"clients inside the cluster"},{"name":"tcp-internal","number":9093,"purpose":"the brokers among themselves"},{"name":"tcp-sso0","number":9100,"purpose":"clients inside the cluster"},{"name":"tcp-sso1","number":9101,"purpose":"clients inside the cluster"},{"name":"tcp-sso2","number":9102,"purpose":"clients inside the cluster"},{"name":"tcp-controller","number":9090,"purpose":"controllers and brokers"}],"roles":["BROKER","CONTROLLER"],"uid":1000}]}}
  quorum-members: "3"
  server-version: "1.34"
  spec.json: |
    {
      "apiVersion" : "slipway.dev/v1",
      "spec" : {
        "name" : "kafka",
        "namespaces" : {
          "existing" : false,
          "kafka" : "kafka",
          "zookeeper" : "kafka"
        },
        "quorum" : {
          "kind" : "combined-kraft"
        },
        "kafka" : {
          "brokers" : 1,
          "version" : "3.9.2",
          "clientPort" : 9092,
          "internalPort" : 9093
        },
        "mesh" : {
          "kind" : "istio",
          "controlPlane" : "istio-system",
          "dataPlane" : "SIDECAR",
          "restrictsEgress" : true,
          "skipsPreflight" : false,
          "trustDomain" : "cluster.local"
        },
        "listeners" : [ {
          "name" : "sso0",
          "port" : 9100
        }, {
          "name" : "sso1",
          "port" : 9101
        }, {
          "name" : "sso2",
          "port" : 9102
        } ],
        "security" : {
          "caGeneration" : 1,
          "deleteOtherUsers" : false,
          "listeners" : [ {
            "name" : "sso0",
            "oauth" : {
              "issuer" : "https://login.example.com/keys",
              "signingKeys" : "https://login.example.com/keys",
              "audience" : "kafka",
              "userClaim" : "sub"
            }
          }, {
            "name" : "sso1",
            "oauth" : {
              "issuer" : "https://203.0.113.7:8443/keys",
              "signingKeys" : "https://203.0.113.7:8443/keys",
              "audience" : "kafka",
              "userClaim" : "sub"
            }
          }, {
            "name" : "sso2",
            "oauth" : {
              "issuer" : "http://keycloak.auth.svc:8080/keys",
              "signingKeys" : "http://keycloak.auth.svc:8080/keys",
              "audience" : "kafka",
              "userClaim" : "sub"
            }
          } ],
          "migrationStage" : 0,
          "trustedCaGeneration" : 0
        }
      }
    }
