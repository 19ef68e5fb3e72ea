---
apiVersion: "slipway.dev/v1"
spec:
  name: 'scalars'
  labels:
    build: 007
    country: no
    release: 2.10
  annotations:
    folded: >-
      one
      line
    literal: |
      two
      lines
    quoted: "a\ttab, \u00e4 and # no comment"
    empty: ""
  quorum: {kind: zookeeper, servers: 1, version: 3.9.4}
  kafka:
    brokers: 1
    version: 3.9.2
    pinVersion: yes
    pod: {jsonLogs: on, withoutIds: off}
    settings:
      auto.create.topics.enable: false
      log.cleaner.min.cleanable.ratio: 0.50
