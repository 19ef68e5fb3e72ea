# yaml-language-server: $schema=../cluster-spec.schema.json
apiVersion: slipway.dev/v1
spec:
  name: anchored
  quorum:
    kind: kraft
    controllers: 3
    storage: &volume {kind: persistent, size: 2Gi}
  kafka:
    brokers: 3
    version: 3.9.2
    storage: *volume
    topics:
      - &weekly
        name: invoices
        partitions: 6
        settings: &week
          retention.ms: 604800000
      - <<: *weekly
        name: refunds # The other properties are those of invoices.
      - name: ledger
        settings:
          <<: *week
          cleanup.policy: compact,delete
  listeners:
    - exposure: {kind: node-port-per-broker, from: 30193}
