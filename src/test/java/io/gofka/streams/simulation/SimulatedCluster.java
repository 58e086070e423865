package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;

import io.gofka.client.GofkaException;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.Violation;
import io.gofka.simulation.World;
import io.gofka.streams.task.TopicShape;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The brokers: topics, their cleaner, one group, and the transactional ids. */
final class SimulatedCluster {
  static final long DEFAULT_DELETE_RETENTION_MS = Duration.ofDays(1).toMillis();

  private static final long DEFAULT_RETENTION_MS = Duration.ofDays(7).toMillis();
  private static final long START_MS = Instant.parse("2026-01-01T09:00:00Z").toEpochMilli();
  private static final int MAX_RECORD_BYTES = 1_000_000;

  private record Created(UUID id, List<SimulatedLog> logs, Map<String, String> settings) {
    long micros(String setting, long defaultMs) {
      return Long.parseLong(settings.getOrDefault(setting, Long.toString(defaultMs))) * MILLIS;
    }
  }

  private final World world;
  private final Faults faults;
  private final Consumer<StoredRecord> committed;
  private final Map<String, Created> topics;
  private final String application;
  private final Map<String, TransactionalId> transactionalIds = new HashMap<>();
  private final GroupOffsets offsets = new GroupOffsets();
  private final Changelogs changelogs = new Changelogs(this);
  private final Set<String> forbidden = new HashSet<>();
  private final SimulatedGroup group;

  /** Each transaction of this application waits so long before it writes anything. */
  long transactionDelayMicros;

  /**
   * @param committed is told each record of each topic when it is decided that it counts
   */
  SimulatedCluster(World world, Faults faults, Consumer<StoredRecord> committed) {
    this(world, faults, committed, new TreeMap<>(), Shop.NAME);
  }

  private SimulatedCluster(
      World world,
      Faults faults,
      Consumer<StoredRecord> committed,
      Map<String, Created> topics,
      String application) {
    this.topics = topics;
    this.application = application;
    this.world = world;
    this.faults = faults;
    this.committed = committed;
    this.group = new SimulatedGroup(world);
  }

  /** The true wall clock at a time of the world. */
  static long timestampMs(long micros) {
    return START_MS + micros / MILLIS;
  }

  /** The same topics, with the group of another application. */
  SimulatedCluster forApplication(String name) {
    return new SimulatedCluster(world, faults, committed, topics, name);
  }

  String application() {
    return application;
  }

  /** This application may neither describe nor read the topic. */
  void forbid(String topic) {
    forbidden.add(topic);
  }

  /** What this application gets for a request that names these topics; empty if it is allowed. */
  Optional<GofkaException> denial(Collection<String> names) {
    return names.stream()
        .filter(forbidden::contains)
        .findFirst()
        .map(
            topic ->
                new GofkaException.AccessDenied(
                    "no right to the topic " + topic,
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED.toString()));
  }

  World world() {
    return world;
  }

  Faults faults() {
    return faults;
  }

  SimulatedGroup group() {
    return group;
  }

  Changelogs changelogs() {
    return changelogs;
  }

  GroupOffsets offsets() {
    return offsets;
  }

  TransactionalId transactionalId(String id) {
    return transactionalIds.computeIfAbsent(id, any -> new TransactionalId(this));
  }

  Future<Void> markerDelay() {
    return Future.future(sent -> world.after(faults.markerMicros(), sent::complete));
  }

  void create(String topic, int partitions, Map<String, String> settings) {
    if (topics.putIfAbsent(
            topic,
            new Created(new UUID(world.nowMicros(), 1), new ArrayList<>(), Map.copyOf(settings)))
        == null) {
      IntStream.range(0, partitions).forEach(any -> addPartition(topic));
    }
  }

  void delete(String topic) {
    topics.remove(topic);
  }

  SimulatedLog addPartition(String topic) {
    List<SimulatedLog> logs = topics.get(topic).logs();
    logs.add(
        new SimulatedLog(
            topics.get(topic).id(), new TopicPartition(topic, logs.size()), world, committed));
    return logs.get(logs.size() - 1);
  }

  /** Of those that exist. */
  Map<String, TopicShape> shapes(Collection<String> names) {
    Map<String, TopicShape> shapes = new TreeMap<>();
    for (String name : names) {
      if (topics.containsKey(name)) {
        Created topic = topics.get(name);
        long keptMs = topic.micros("delete.retention.ms", DEFAULT_DELETE_RETENTION_MS) / MILLIS;
        String policy = topic.settings().getOrDefault("cleanup.policy", "delete");
        shapes.put(
            name,
            new TopicShape(
                topic.logs().size(),
                MAX_RECORD_BYTES,
                policy.contains("delete"),
                policy.contains("compact"),
                keptMs));
      }
    }
    return shapes;
  }

  SimulatedLog log(TopicPartition partition) {
    Created topic = topics.get(partition.topic());
    if (topic == null
        || partition.partition() < 0
        || partition.partition() >= topic.logs().size()) {
      throw new Violation("only partitions that exist are used", partition.toString());
    }
    return topic.logs().get(partition.partition());
  }

  SimulatedLog logOf(EncodedRecord record) {
    return log(new TopicPartition(record.topic(), record.partition()));
  }

  List<SimulatedLog> logs() {
    return topics.values().stream().flatMap(topic -> topic.logs().stream()).toList();
  }

  /** Removes all that the settings of each topic allow. */
  void clean() {
    world.trace("the logs are cleaned");
    for (Created topic : topics.values()) {
      String policy = topic.settings().getOrDefault("cleanup.policy", "delete");
      long retention = topic.micros("retention.ms", DEFAULT_RETENTION_MS);
      long deleteRetention = topic.micros("delete.retention.ms", DEFAULT_DELETE_RETENTION_MS);
      for (SimulatedLog log : topic.logs()) {
        if (policy.contains("compact")) {
          log.compact(world.nowMicros() - deleteRetention);
        }
        if (policy.contains("delete") && retention >= 0) {
          log.deleteOlderThan(world.nowMicros() - retention);
        }
      }
    }
  }
}
