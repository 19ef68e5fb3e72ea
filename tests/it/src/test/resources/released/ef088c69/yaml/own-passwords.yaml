apiVersion: slipway.dev/v1
spec:
  name: own-passwords
  quorum:
    kind: combined-kraft
  kafka:
    brokers: 1
    version: 4.3.1
    sasl:
      mechanisms:
      - PLAIN
      - SCRAM_SHA_512
      passwords:
        ann: 0123
        bob: 'it''s: #1'
