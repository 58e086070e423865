# Adds PostgreSQL, and a worker of Kafka Connect with Debezium's plugins, for docs/data-in-and-out.md. From this folder:
#
#   docker compose --file compose.yaml --file compose.connect.yaml up --detach
#
#   the worker's REST API            http://localhost:8083
#   PostgreSQL                       localhost:5432, and postgres:5432 for connectors
services:
  postgres:
    image: postgres:15
    command: [postgres, -c, wal_level=logical]
    environment:
      POSTGRES_PASSWORD: demo-secret # For this demo only.
    ports: ["127.0.0.1:5432:5432"]
    volumes: ["postgres:/var/lib/postgresql/data"]

  connect:
    image: debezium/connect:3.0.0.Final
    environment:
      BOOTSTRAP_SERVERS: gofka:19092
      GROUP_ID: connect
      CONFIG_STORAGE_TOPIC: connect-configs
      OFFSET_STORAGE_TOPIC: connect-offsets
      STATUS_STORAGE_TOPIC: connect-status
      OFFSET_FLUSH_INTERVAL_MS: 1000
    ports: ["127.0.0.1:8083:8083"]
    depends_on: [gofka, postgres]

volumes:
  postgres:
