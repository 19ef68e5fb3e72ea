apiVersion: slipway.dev/v1
spec:
  name: orders
  quorum: {kind: combined-kraft}
  kafka:
    brokers: 2
    version: 4.3.1
    topics:
      - {name: payments, partitions: 3}
