# yaml-language-server: $schema=../cluster-spec.schema.json
x-week: &week
  retention.ms: 604800000
x-pool: &pool
  nodeSelector:
    pool: tools
x-owners: [ann, bob]
apiVersion: slipway.dev/v1
spec:
  name: extended
  quorum:
    kind: kraft
    controllers: 1
  kafka:
    brokers: 1
    version: 4.3.1
    topics:
      - name: invoices
        settings: *week
  monitoring:
    consumerLag:
      version: 1.9.0
    placement: *pool
