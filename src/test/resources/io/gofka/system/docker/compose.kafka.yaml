# Written as for Confluent's image: no KAFKA_LISTENERS, variables of clients, and Kafka's tools.
services:
  broker:
    image: gofka:${GOFKA_VERSION}
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://broker:29092
      KAFKA_SECURITY_PROTOCOL: SASL_PLAINTEXT
      KAFKA_SASL_MECHANISM: PLAIN
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      KAFKA_HEAP_OPTS: -Xmx128m
    volumes:
      - data:/var/lib/kafka/data
    healthcheck:
      test: nc -z localhost 29092
      interval: 1s
      retries: 120

  first-order:
    image: gofka:${GOFKA_VERSION}
    depends_on:
      broker: {condition: service_healthy}
    command: >
      bash -c "cub kafka-ready -b broker:29092 1 120
      && kafka-topics --bootstrap-server broker:29092 --create --topic orders
      && echo two books | kafka-console-producer --bootstrap-server broker:29092 --topic orders"

volumes:
  data:
