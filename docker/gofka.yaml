# Defaults of the image. Environment variables take precedence. A file of your own, mounted at this place or named by
# --config, replaces this one, so it should have these settings, too.
server:
  # This image's own place for data, then those of Confluent's, Bitnami's and Apache's images.
  volumes:
    - /var/lib/gofka
    - /var/lib/kafka/data
    - /bitnami/kafka/data
    - /tmp/kraft-combined-logs
    - /tmp/kafka-logs
  # Finds files that are mounted where Kafka's images expect them.
  container_root: /

http:
  address: 0.0.0.0
  port: 8080

kafka:
  listeners: PLAINTEXT://0.0.0.0:9092
