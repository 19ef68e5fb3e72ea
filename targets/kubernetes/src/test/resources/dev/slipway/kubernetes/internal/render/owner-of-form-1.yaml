---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    example.com/cost: "42"
  labels:
    app.kubernetes.io/component: "cluster"
    app.kubernetes.io/instance: "orders"
    app.kubernetes.io/managed-by: "slipway"
    app.kubernetes.io/name: "kafka"
    app.kubernetes.io/part-of: "orders"
    app.kubernetes.io/version: "3.8.1"
    example.com/owner: "data"
    slipway.dev/cluster: "orders"
  name: "orders-slipway"
  namespace: "orders"
data:
  form: "1"
  namespaces: "orders"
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
          "kind" : "zookeeper",
          "servers" : 5,
          "version" : "3.9.4",
          "image" : "registry.example.com/zookeeper:3.9.4",
          "chroot" : "",
          "placement" : {
            "antiAffinity" : "NONE"
          },
          "pod" : {
            "imagePullSecrets" : [ "registry" ]
          },
          "resources" : {
            "cpu" : "500m",
            "heap" : "512Mi",
            "memory" : "1Gi"
          },
          "storage" : {
            "kind" : "persistent",
            "size" : "10Gi",
            "storageClass" : "fast"
          }
        },
        "kafka" : {
          "brokers" : 4,
          "version" : "3.8.1",
          "clientPort" : 9092,
          "internalPort" : 9093,
          "placement" : {
            "antiAffinity" : "REQUIRED",
            "nodeSelector" : {
              "disk" : "ssd"
            },
            "spread" : {
              "minDomains" : 3,
              "topologyKey" : "topology.kubernetes.io/zone"
            },
            "tolerations" : [ {
              "key" : "dedicated",
              "value" : "kafka"
            }, {
              "key" : "spot"
            } ]
          },
          "pod" : {
            "annotations" : {
              "example.com/backup" : "no"
            },
            "environment" : {
              "KAFKA_OPTS" : "(hidden)",
              "TZ" : "(hidden)"
            },
            "labels" : {
              "team" : "data"
            }
          },
          "resources" : {
            "cpu" : "2",
            "memory" : "4Gi"
          },
          "settings" : {
            "num.io.threads" : "16"
          },
          "storage" : {
            "kind" : "persistent",
            "size" : "100Gi"
          }
        },
        "annotations" : {
          "example.com/cost" : "42"
        },
        "labels" : {
          "example.com/owner" : "data"
        }
      }
    }
