# The further permissions that docs/rbac.md lists for the features of SecurityTestBase.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: secured-nodes}
rules:
- {apiGroups: [""], resources: [nodes], verbs: [list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: secured-nodes}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "secured-nodes"}
subjects: [{kind: ServiceAccount, name: deployer, namespace: secured}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: secured-issuer}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:service-account-issuer-discovery"}
subjects: [{kind: ServiceAccount, name: deployer, namespace: secured}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: tokens, namespace: secured-apps}
rules:
- {apiGroups: [""], resources: [serviceaccounts/token], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: tokens, namespace: secured-apps}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "tokens"}
subjects: [{kind: ServiceAccount, name: deployer, namespace: secured}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: certificates, namespace: secured}
rules:
- {apiGroups: ["cert-manager.io"], resources: [certificates], verbs: [get, create, patch]}
- {apiGroups: [""], resources: [pods], verbs: [patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: certificates, namespace: secured}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "certificates"}
subjects: [{kind: ServiceAccount, name: deployer, namespace: secured}]
