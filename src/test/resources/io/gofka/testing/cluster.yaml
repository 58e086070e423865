topics:
  orders:
    partitions: 4
    replicas: 3
    settings:
      min.insync.replicas: 2
acls:
  - principal: shop
    allow: producer
    topic: orders
schemas:
  orders-value:
    versions:
      - schema: '"string"'
