# Five controllers, three brokers, the dashboard, a producer and a consumer. 'make run-all' starts it.
#
#   programs on this machine         localhost:9092, localhost:9093, localhost:9094
#   containers of the same network   gofka-broker1:19092, gofka-broker2:19092, gofka-broker3:19092
#   dashboard                        http://localhost:8080/
name: gofka-cluster

x-node: &node
  image: gofka:${GOFKA_VERSION:-0.5.0}
  pull_policy: never # gofka-controller1 builds it.
  stop_grace_period: 30s

x-controller: &controller
  <<: *node
  mem_limit: 256m

x-broker: &broker
  <<: *node
  mem_limit: 384m
  depends_on: &controllers
    gofka-controller1: {condition: service_healthy}
    gofka-controller2: {condition: service_healthy}
    gofka-controller3: {condition: service_healthy}

x-client: &client
  <<: *node
  mem_limit: 192m
  depends_on:
    gofka-broker1: {condition: service_healthy}
    gofka-broker2: {condition: service_healthy}
    gofka-broker3: {condition: service_healthy}
  healthcheck: {test: [CMD, "true"]} # No node runs there. On podman, --wait fails for a disabled check.
  init: true # Ends the shell, which as the first process would ignore SIGTERM.
  restart: unless-stopped

x-bootstrap: &bootstrap # For the command line.
  GOFKA_BOOTSTRAP: gofka-broker1:19092,gofka-broker2:19092,gofka-broker3:19092

x-cluster: &cluster
  <<: *bootstrap
  SERVER_CLUSTER_PEERS: "\
    controller-1=gofka-controller1:42069,controller-2=gofka-controller2:42069,controller-3=gofka-controller3:42069,\
    controller-4=gofka-controller4:42069,controller-5=gofka-controller5:42069"
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3 # No topic is created until three brokers have started.
  CHAOS_ENABLED: "true" # The dashboard can break nodes, to see how the cluster recovers.

x-controller-settings: &controller-settings
  <<: *cluster
  SERVER_ROLES: controller

x-broker-settings: &broker-settings
  <<: *cluster
  SERVER_ROLES: broker
  KAFKA_LISTENERS: HOST://0.0.0.0:9092,PLAINTEXT://0.0.0.0:19092
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,PLAINTEXT:PLAINTEXT

services:
  gofka-controller1:
    <<: *controller
    # Only here: some versions of Compose refuse to build one tag for several services.
    build: {context: .., dockerfile: docker/Dockerfile}
    environment: {<<: *controller-settings, SERVER_NODE_ID: controller-1, SERVER_ID: 101, SERVER_ADDRESS: gofka-controller1}
    volumes: ["controller1:/var/lib/gofka"]
  gofka-controller2:
    <<: *controller
    environment: {<<: *controller-settings, SERVER_NODE_ID: controller-2, SERVER_ID: 102, SERVER_ADDRESS: gofka-controller2}
    volumes: ["controller2:/var/lib/gofka"]
  gofka-controller3:
    <<: *controller
    environment: {<<: *controller-settings, SERVER_NODE_ID: controller-3, SERVER_ID: 103, SERVER_ADDRESS: gofka-controller3}
    volumes: ["controller3:/var/lib/gofka"]
  gofka-controller4:
    <<: *controller
    environment: {<<: *controller-settings, SERVER_NODE_ID: controller-4, SERVER_ID: 104, SERVER_ADDRESS: gofka-controller4}
    volumes: ["controller4:/var/lib/gofka"]
  gofka-controller5:
    <<: *controller
    environment: {<<: *controller-settings, SERVER_NODE_ID: controller-5, SERVER_ID: 105, SERVER_ADDRESS: gofka-controller5}
    volumes: ["controller5:/var/lib/gofka"]

  gofka-broker1:
    <<: *broker
    environment:
      <<: *broker-settings
      SERVER_NODE_ID: broker-1
      SERVER_ID: 1
      SERVER_ADDRESS: gofka-broker1
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9092,PLAINTEXT://gofka-broker1:19092
    ports: ["127.0.0.1:9092:9092"]
    volumes: ["broker1:/var/lib/gofka"]
  gofka-broker2:
    <<: *broker
    environment:
      <<: *broker-settings
      SERVER_NODE_ID: broker-2
      SERVER_ID: 2
      SERVER_ADDRESS: gofka-broker2
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9093,PLAINTEXT://gofka-broker2:19092
    ports: ["127.0.0.1:9093:9092"]
    volumes: ["broker2:/var/lib/gofka"]
  gofka-broker3:
    <<: *broker
    environment:
      <<: *broker-settings
      SERVER_NODE_ID: broker-3
      SERVER_ID: 3
      SERVER_ADDRESS: gofka-broker3
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9094,PLAINTEXT://gofka-broker3:19092
    ports: ["127.0.0.1:9094:9092"]
    volumes: ["broker3:/var/lib/gofka"]

  gofka-visualizer:
    <<: *node
    mem_limit: 256m
    environment:
      <<: *cluster
      SERVER_NODE_ID: visualizer
      SERVER_ROLES: visualizer
      SERVER_ADDRESS: gofka-visualizer
      HTTP_COMMANDS: "true" # Port 8080 is open to this machine only.
    ports: ["127.0.0.1:8080:8080"]
    depends_on: *controllers

  gofka-producer:
    <<: *client
    environment: *bootstrap
    entrypoint: [bash, -c]
    command:
      - |
        gofka topics create orders --partitions 6 --if-not-exists
        [[ -z $$TOPIC_SETTINGS ]] || gofka configs set topic orders $$TOPIC_SETTINGS || exit
        for ((i = 1; ; i++)); do echo "customer-$$((i % 50)):order $$i"; sleep 0.2; done |
          gofka produce orders --key-separator :
  gofka-consumer:
    <<: *client
    environment: *bootstrap
    entrypoint: [bash, -c]
    command:
      - |
        gofka topics create orders --partitions 6 --if-not-exists
        exec gofka consume orders --group billing --details

volumes:
  controller1:
  controller2:
  controller3:
  controller4:
  controller5:
  broker1:
  broker2:
  broker3:
