# One node, with its data in a volume. From this folder: docker compose up --detach
#
#   programs on this machine         localhost:9092
#   containers of the same network   gofka:19092
#   dashboard                        http://localhost:8080/
name: gofka

services:
  gofka:
    image: gofka:${GOFKA_VERSION:-0.5.0}
    build: {context: .., dockerfile: docker/Dockerfile}
    environment:
      # Every listener tells its clients an address that leads back to it from where they are.
      KAFKA_LISTENERS: HOST://0.0.0.0:9092,PLAINTEXT://0.0.0.0:19092
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9092,PLAINTEXT://gofka:19092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,PLAINTEXT:PLAINTEXT
      HTTP_COMMANDS: "true" # Port 8080 is open to this machine only.
    ports:
      - 127.0.0.1:9092:9092
      - 127.0.0.1:8080:8080
    volumes:
      - data:/var/lib/gofka
    mem_limit: 384m
    stop_grace_period: 30s
    restart: unless-stopped

volumes:
  data:
