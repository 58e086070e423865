# Node 3 of three on one machine, each of them controller and broker:
#
#   gofka server --config conf/node1.yaml
#   gofka server --config conf/node2.yaml
#   gofka server --config conf/node3.yaml
#
# They form a quorum as soon as a majority of them is running. On machines of their own the
# three differ in server.node_id, server.id, server.address, and in kafka.listeners, which names an
# address of the machine instead of 127.0.0.1. docs/settings.md explains every setting.
server:
  node_id: gofka-3
  id: 3
  address: localhost
  port: 42071
  data_dir: ./data/node3
  cluster:
    peers:
      gofka-1: localhost:42069
      gofka-2: localhost:42070
      gofka-3: localhost:42071

http:
  port: 8082

kafka:
  listeners: PLAINTEXT://127.0.0.1:9094
