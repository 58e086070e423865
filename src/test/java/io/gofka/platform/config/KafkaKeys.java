package io.gofka.platform.config;

import java.util.List;
import java.util.Set;

/** The settings that Kafka has as well. */
final class KafkaKeys {
  /** Kafka takes them for a running broker only, and defines them apart from all others. */
  static final Set<String> OF_RUNNING_BROKERS =
      Set.of(
          "leader.replication.throttled.rate",
          "follower.replication.throttled.rate",
          "replica.alter.log.dirs.io.max.bytes.per.second");

  /** Kafka passes them to its authorizer without defining them. */
  static final Set<String> OF_AUTHORIZER = Set.of("super.users", "allow.everyone.if.no.acl.found");

  /** Gofka's own, and other vendors' names for schema validation. */
  static final Set<String> ONLY_OURS =
      Set.of(
          "gofka.durability",
          "gofka.recovery.hold",
          "gofka.share.key.order",
          "gofka.share.retry.backoff.ms",
          "gofka.share.retry.backoff.max.ms",
          "gofka.log.scrub.interval.ms",
          "gofka.log.scrub.bytes.per.second",
          "gofka.plain.allow.older.scram",
          "gofka.metadata.export.listeners",
          "gofka.mirror.allowed.hosts",
          "gofka.mirror.allowed.token.urls",
          "gofka.mirror.allowed.aws.hosts",
          "gofka.oauthbearer.fallback.claim.name",
          "gofka.oauthbearer.groups.claim.name",
          "gofka.oauthbearer.groups.claim.required",
          "gofka.oauthbearer.allow.unverified.name",
          "gofka.oauthbearer.allow.id.tokens",
          "gofka.balance.enable",
          "gofka.balance.settle.ms",
          "gofka.balance.dead.broker.ms",
          "gofka.balance.max.dead.brokers",
          "gofka.balance.disk.percent",
          "gofka.balance.throttle.bytes.per.second",
          "gofka.balance.max.partitions",
          "gofka.balance.exclude.pattern",
          "gofka.topic.policy.name.pattern",
          "gofka.topic.policy.min.replication.factor",
          "gofka.topic.policy.max.replication.factor",
          "gofka.topic.policy.max.partitions",
          "gofka.topic.policy.min.insync.replicas",
          "gofka.topic.policy.max.retention.ms",
          "gofka.topic.policy.max.retention.bytes",
          "gofka.topic.policy.exempt.pattern",
          "gofka.topic.policy.protected.pattern",
          "gofka.topic.policy.unprotected.pattern",
          "gofka.schema.validation.mode",
          "gofka.key.schema.validation",
          "confluent.key.schema.validation",
          "redpanda.key.schema.id.validation",
          "gofka.key.subject.name.strategy",
          "confluent.key.subject.name.strategy",
          "redpanda.key.subject.name.strategy",
          "gofka.value.schema.validation",
          "confluent.value.schema.validation",
          "redpanda.value.schema.id.validation",
          "gofka.value.subject.name.strategy",
          "confluent.value.subject.name.strategy",
          "redpanda.value.subject.name.strategy",
          "gofka.remote.upload.ms",
          "gofka.remote.bucket",
          "gofka.remote.region",
          "gofka.remote.endpoint",
          "gofka.remote.prefix",
          "gofka.remote.ssl.truststore.location",
          "gofka.remote.credentials",
          "gofka.remote.cache.bytes",
          "gofka.remote.delete.delay.ms",
          "gofka.remote.addressing",
          "gofka.remote.encryption",
          "gofka.remote.kms.key.id",
          "gofka.group.rebalance.heartbeat.interval.ms");

  private KafkaKeys() {}

  static List<ConfigKey<?>> of(ConfigSet keys) {
    return keys.keys().stream()
        .filter(key -> !ONLY_OURS.contains(key.name()))
        .filter(key -> !OF_AUTHORIZER.contains(key.name()))
        .filter(key -> !OF_RUNNING_BROKERS.contains(key.name()))
        .toList();
  }
}
