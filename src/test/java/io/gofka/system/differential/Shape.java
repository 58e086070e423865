package io.gofka.system.differential;

import io.gofka.support.Hang;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.time.Duration;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** The size of the compared clusters. Only Gofka has log shards. */
record Shape(int nodes, int shards) {
  /** Reads a shape such as {@code 3x8}. */
  static Shape parse(String text) {
    String[] numbers = text.split("x", 2);
    return new Shape(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
  }

  Cluster kafka() {
    BrokerSettings settings =
        common("differential-kafka")
            .withJvmOption("-Dkafka.log.level=WARN")
            .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
            .with("inter.broker.listener.name", "PLAINTEXT")
            .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
            .with(
                "super.users", "User:admin;User:ANONYMOUS") // Brokers don't log in at controllers.
            .with("controller.quorum.append.linger.ms", "0")
            .with("share.coordinator.append.linger.ms", "0")
            .with("group.coordinator.append.linger.ms", "0")
            .with(
                "group.streams.topology.description.plugin.class",
                "org.apache.kafka.server.streams.InMemoryTopologyDescriptionPlugin")
            .with("controller.quorum.fetch.timeout.ms", "" + Hang.LIMIT_MS)
            .with("controller.quorum.request.timeout.ms", "" + Hang.LIMIT_MS)
            .with("initial.broker.registration.timeout.ms", "" + Hang.LIMIT_MS)
            .with("replica.fetch.backoff.ms", "10")
            // Idle nodes must leave the processors to the requests.
            .with("replica.fetch.wait.max.ms", "250")
            .with("metadata.max.idle.interval.ms", "0")
            .with("num.io.threads", "3")
            .with("num.network.threads", "1")
            .with("log.cleaner.dedupe.buffer.size", "2000000")
            .with("log.initial.task.delay.ms", NEVER_MS);
    return Cluster.combined(nodes, settings, ApacheKafkaProcess::withDynamicQuorum);
  }

  Cluster gofka() {
    return Cluster.combined(
        nodes,
        common("differential-gofka")
            .withJvmOption("-XX:ActiveProcessorCount=" + shards)
            .allowingInLog(" WARN ") // Wrong requests are the purpose. Errors still fail the test.
            .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT")
            .with(
                "controller.quorum.election.timeout.ms", "10000") // Also delays the first election.
            .with("super.users", "User:admin"));
  }

  private static final String SCRAM = ScramLoginModule.class.getName() + " required;";
  private static final String NEVER_MS = Long.toString(Duration.ofDays(7).toMillis());

  /** Nothing may happen by the clock: no retention, no compaction, no change of a leader. */
  private BrokerSettings common(String name) {
    BrokerSettings plain = BrokerSettings.ofCluster(name, "768m");
    // Kafka's defaults, which are Gofka's only on a single node.
    BrokerSettings oneReplica =
        plain.with("default.replication.factor", "1").with("min.insync.replicas", "1");
    return (nodes == 1 ? plain : oneReplica)
        .withJvmOption("-XX:+UseSerialGC")
        .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
        .with("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512")
        .with("listener.name.plaintext.scram-sha-256.sasl.jaas.config", SCRAM)
        .with("listener.name.plaintext.scram-sha-512.sasl.jaas.config", SCRAM)
        .with("delegation.token.secret.key", "secret")
        .with("group.share.assignor.offload.enable", "false")
        .with("group.streams.assignor.offload.enable", "false")
        .with("connection.failed.authentication.delay.ms", "0")
        .with(
            "listener.name.plaintext.plain.sasl.jaas.config",
            PlainLoginModule.class.getName()
                + " required username=admin password=admin user_admin=admin user_limited=limited;")
        .with("log.retention.check.interval.ms", NEVER_MS)
        .with("log.cleaner.backoff.ms", NEVER_MS)
        .with("broker.session.timeout.ms", "" + Hang.LIMIT_MS)
        .with("replica.lag.time.max.ms", "" + Hang.LIMIT_MS)
        .with("auto.leader.rebalance.enable", "false")
        .with("group.initial.rebalance.delay.ms", "0")
        .with("group.share.session.timeout.ms", NEVER_MS)
        .with("group.share.max.session.timeout.ms", NEVER_MS)
        .with("group.share.assignment.interval.ms", "0")
        .with("group.share.max.size", "3")
        .with("group.streams.session.timeout.ms", NEVER_MS)
        .with("group.streams.max.session.timeout.ms", NEVER_MS)
        .with("group.streams.assignment.interval.ms", "0")
        .with("group.streams.max.size", "3")
        .with("group.streams.initial.rebalance.delay.ms", "0")
        .with("group.share.record.lock.duration.ms", "3600000")
        .with("group.share.max.record.lock.duration.ms", "3600000")
        .with("group.max.size", "" + ObservedGroup.MAX_SIZE)
        .with("group.consumer.max.size", "" + ObservedGroup.MAX_SIZE)
        .with("group.consumer.session.timeout.ms", "" + ObservedGroup.TIMEOUT_MS)
        .with("group.consumer.max.session.timeout.ms", "" + ObservedGroup.TIMEOUT_MS)
        .with("group.consumer.assignment.interval.ms", "0")
        .with("offsets.retention.check.interval.ms", NEVER_MS)
        .with("offsets.commit.timeout.ms", "" + Hang.LIMIT_MS)
        .with("share.coordinator.write.timeout.ms", "" + Hang.LIMIT_MS)
        .with("offsets.topic.num.partitions", "" + ComparedCluster.INTERNAL_PARTITIONS)
        .with("transaction.state.log.num.partitions", "" + ComparedCluster.INTERNAL_PARTITIONS)
        .with(
            "share.coordinator.state.topic.num.partitions",
            "" + ComparedCluster.INTERNAL_PARTITIONS);
  }

  @Override
  public String toString() {
    return nodes + "x" + shards;
  }
}
