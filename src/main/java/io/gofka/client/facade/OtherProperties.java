package io.gofka.client.facade;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Settings of Kafka's own clients that have another place here, or none. Each has a text that goes
 * on after its name, and tells what to do instead.
 */
final class OtherProperties {
  /** Accepted with the value that always applies, so that existing properties can stay. */
  private static final Map<String, List<String>> ALWAYS =
      Map.of(
          "acks", List.of("all", "-1"),
          "enable.idempotence", List.of("true"),
          "check.crcs", List.of("true"),
          "exclude.internal.topics", List.of("true"));

  private static final String LEAVE_OUT = "isn't needed: leave it out";

  private static final Map<String, String> INSTEAD = new LinkedHashMap<>();

  static {
    put("must have the addresses that the client was given, or be left out", "bootstrap.servers");
    put(
        "belongs to a topic: Topic.of(name, codec of keys, codec of values)",
        "key.serializer",
        "value.serializer",
        "key.deserializer",
        "value.deserializer");
    put(
        "belongs to a topic: partitionedBy(function)",
        "partitioner.class",
        "partitioner.ignore.keys");
    put("belongs to a consumer: group(name, position)", "group.id", "auto.offset.reset");
    put("belongs to a consumer: instanceId(id)", "group.instance.id");
    put(
        "isn't needed: a record is acknowledged when its handler succeeds",
        "enable.auto.commit",
        "auto.commit.interval.ms");
    put(
        "isn't needed: membership doesn't depend on handlers",
        "max.poll.records",
        "max.poll.interval.ms");
    put("isn't needed: delivery.timeout.ms limits the attempts", "retries");
    put("isn't needed: waiting for room counts for delivery.timeout.ms", "max.block.ms");
    put(
        "isn't needed: a Uni takes its own time-out, as in await().atMost",
        "default.api.timeout.ms");
    put("isn't needed: admin().ensureTopic creates topics", "allow.auto.create.topics");
    put(
        "isn't needed: the client agrees on it with the broker",
        "group.remote.assignor",
        "partition.assignment.strategy");
    put("belongs to a transaction: transaction(id, work)", "transactional.id");
    put("can't be used: the client has no two-phase commit", "transaction.two.phase.commit.enable");
    put(
        "isn't needed: a queue accepts a record when its handler succeeds",
        "share.acknowledgement.mode");
    put("isn't needed: a queue acquires what its handlers can take", "share.acquire.mode");
    put(
        "can't be used: the client loads no classes of Kafka's",
        "interceptor.classes",
        "metric.reporters",
        "config.providers",
        "security.providers");
    put("can't be used: the client needs a broker", "bootstrap.controllers");
    put(
        "can't be used: the client doesn't compare a broker's cluster id and node id",
        "metadata.cluster.check.enable");
    put("can't be used: the client chooses partitions without racks", "partitioner.rack.aware");
    put(
        LEAVE_OUT,
        "bootstrap.resolve.timeout.ms",
        "buffer.memory.allocation.strategy",
        "client.dns.lookup",
        "enable.metrics.push",
        "metadata.max.idle.ms",
        "metadata.recovery.strategy",
        "metrics.num.samples",
        "metrics.recording.level",
        "metrics.sample.window.ms",
        "partitioner.adaptive.partitioning.enable",
        "partitioner.availability.timeout.ms",
        "receive.buffer.bytes",
        "send.buffer.bytes",
        "socket.connection.setup.timeout.max.ms");
    ALWAYS.forEach((name, values) -> put("is always " + values.get(0), name));
  }

  private OtherProperties() {}

  private static void put(String text, String... names) {
    for (String name : names) {
      INSTEAD.put(name, text);
    }
  }

  static Map<String, String> names() {
    return Collections.unmodifiableMap(INSTEAD);
  }

  /** Whether such a setting changes nothing, so that it can be accepted. */
  static boolean isAlwaysSo(String name, Object value) {
    return ALWAYS.getOrDefault(name, List.of()).stream()
        .anyMatch(always -> always.equalsIgnoreCase(String.valueOf(value).strip()));
  }

  /** What to do instead; empty when Kafka's clients have no such setting. */
  static Optional<String> instead(String name) {
    return Optional.ofNullable(INSTEAD.get(name));
  }
}
