# A single Gofka node: controller and broker in one process.
#
#   gofka server --config conf/standalone.yaml
#
# These are the settings that people change most often. Each stands here with its default behind a
# '#', so this file as it is changes nothing. docs/settings.md has all settings, and
# docs/configuration.md explains environment variables and files that come from Apache Kafka.

server:
  # Directory for everything that the node stores.
  #data_dir: ./data

  # Number by which Kafka clients know the node.
  #id: 1

http:
  # Dashboard, metrics and health checks; 0.0.0.0 shows their figures to other machines, port -1
  # turns them off.
  #address: 127.0.0.1
  #port: 8080

kafka:
  # Where clients connect. PLAINTEXT://0.0.0.0:9092 accepts clients from other machines.
  #listeners: PLAINTEXT://127.0.0.1:9092

  # Partitions of new topics.
  #num.partitions: 1

  # Whether a topic is created when a client first uses it.
  #auto.create.topics.enable: true

  # How long records are kept, and how many bytes of each partition (-1: no limit).
  #log.retention.hours: 168
  #log.retention.bytes: -1

  # Size of a segment file; old records are deleted by whole segments.
  #log.segment.bytes: 1073741824

  # Largest batch of records that is accepted.
  #message.max.bytes: 1048588

  # What an acknowledgement promises: fsync survives a power failure, os only a crash of the process.
  #gofka.durability: fsync

  # How long an empty consumer group waits for more members; 0 makes tests faster.
  #group.initial.rebalance.delay.ms: 3000

  # How long committed offsets of a group without members are kept.
  # Without this setting: for 7 days, and then as long as their records.
  #offsets.retention.minutes: 10080

  # Largest number of connections.
  #max.connections: 2147483647
