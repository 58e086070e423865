# Adds a bucket to the cluster, and keeps the older records of the topic orders there. 'make run-all TIERED=1' starts it, or:
#
#   docker compose --file compose.cluster.yaml --file compose.tiered.yaml up --detach
#
#   the bucket archive               http://localhost:8333, with the keys below
name: gofka-tiered

x-keys: &keys # For this demo only.
  AWS_ACCESS_KEY_ID: gofka
  AWS_SECRET_ACCESS_KEY: gofka-demo-secret

x-broker: &broker
  mem_limit: 512m
  environment:
    <<: *keys
    KAFKA_REMOTE_LOG_STORAGE_SYSTEM_ENABLE: "true"
    KAFKA_GOFKA_REMOTE_BUCKET: archive
    KAFKA_GOFKA_REMOTE_ENDPOINT: http://bucket:8333
    SERVER_BIND_ADDRESS: 0.0.0.0 # A broker's name has an address in each of its networks.
  networks: [default, storage]
  depends_on:
    bucket: {condition: service_healthy}

services:
  bucket:
    image: chrislusf/seaweedfs:4.18
    environment: *keys
    entrypoint: [sh, -c]
    # The S3 server asks for the keys at port 8333, but not at its gRPC port 18333. Only the brokers share its network.
    networks: [storage]
    command:
      - |
        until echo s3.bucket.list | weed shell | grep -q archive; do
          echo s3.bucket.create -name archive | weed shell || sleep 1
        done &
        exec weed server -dir=/data -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -master.peers=none \
          -master.volumeSizeLimitMB=256 -volume.max=100 -volume.preStopSeconds=0 \
          -s3 -s3.ip.bind=0.0.0.0 -s3.port=8333 -s3.port.iceberg=0
    healthcheck:
      test: echo s3.bucket.list | weed shell | grep -q archive
      interval: 5s
      start_period: 60s
    ports: ["127.0.0.1:8333:8333"]
    volumes: ["bucket:/data"]
    stop_grace_period: 30s

  gofka-broker1: *broker
  gofka-broker2: *broker
  gofka-broker3: *broker

  gofka-producer:
    environment:
      TOPIC_SETTINGS: remote.storage.enable=true gofka.remote.upload.ms=1m segment.ms=2m local.retention.ms=5m

networks:
  storage:

volumes:
  bucket:
