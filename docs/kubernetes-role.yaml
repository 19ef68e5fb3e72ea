# The permissions that Slipway needs in each namespace of a cluster. Bind the Role to the account
# that deploys. If the namespaces exist and the exposures have hosts, no ClusterRole is needed.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: slipway
rules:
- apiGroups: [""]
  resources: [configmaps, secrets, services, serviceaccounts]
  verbs: [get, list, create, patch, delete]
# To wait for the addresses of load balancers.
- apiGroups: [""]
  resources: [services]
  verbs: [watch]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch, create, patch, delete]
# For monitoring(...): the consumer lag exporter, and objects for the Prometheus operator.
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, create, patch, delete]
- apiGroups: [monitoring.coreos.com]
  resources: [podmonitors, prometheusrules]
  verbs: [get, list, create, patch, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, create, patch, delete]
# Lock: only one caller changes a cluster at a time.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch, create, update, delete]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, delete]
# To change the cluster's labels and annotations without a restart, to renew certificates at once,
# and to stop a broker before its sidecar in Open Service Mesh, or before it gives up its volume.
- apiGroups: [""]
  resources: [pods]
  verbs: [patch]
- apiGroups: [""]
  resources: [pods/portforward]
  verbs: [get, create]
# To report why a pod isn't ready.
- apiGroups: [""]
  resources: [pods/log]
  verbs: [get]
- apiGroups: [""]
  resources: [events]
  verbs: [list, watch]
# To record each change as an Event (optional).
- apiGroups: [""]
  resources: [events]
  verbs: [create]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list, delete]
# To label and enlarge volumes, and to migrate to KRaft.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, watch, patch]
# To try a new volume before a node moves to it.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [create]
# For that trial, and for verify() in a mesh, which creates a pod outside the mesh to check that its
# connections are refused. Also for tests that stop several servers of one kind and start them again.
- apiGroups: [""]
  resources: [pods]
  verbs: [create]
