# Servers of tests run for a minute or two. The JVM's second compiler and its bytecode verifier would take half of their processor time.
# Huge pages save page faults. Kafka copies each PEM key into a key store in memory, whose encryption only takes time.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: quick-jvms
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]
  matchConditions:
    - name: slipway
      expression: object.metadata.?labels["app.kubernetes.io/managed-by"].orValue("") == "slipway"
  failurePolicy: Ignore
  reinvocationPolicy: Never
  mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{containers: object.spec.containers.map(container, Object.spec.containers{
          name: container.name,
          env: [Object.spec.containers.env{name: "JDK_JAVA_OPTIONS", value: "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:+UseTransparentHugePages -Dkeystore.pkcs12.keyPbeIterationCount=1"}]})}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: quick-jvms
spec:
  policyName: quick-jvms
