apiVersion: slipway.dev/v1
spec:
  name: shop
  namespaces: {kafka: company, existing: true}
  quorum: {kind: combined-kraft}
  kafka:
    brokers: 3
    version: 4.3.1
    storage: {kind: persistent, size: 1Gi}
    topics:
      - name: orders
  listeners:
    - {name: corp, port: 9094}
    - {name: sso, port: 9095}
  security:
    listeners:
      - {name: corp, clientCa: company-ca}
      - name: sso
        oauth:
          issuer: https://login.invalid/acme
          signingKeys: https://login.invalid/acme/keys
          audience: kafka
          userClaim: preferred_username
          ca: company-ca
    users:
      - {name: billing, subject: "CN=billing,O=Acme Trading", produces: [orders]}
      - {name: reports, authentication: OAUTH, produces: [orders]}
