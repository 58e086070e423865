package io.gofka.simulation.group;

import io.gofka.coordinator.group.SimulatedCoordinator;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateRequest;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.protocol.record.RecordBatch;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A consumer group, a streams group and a share group, with settings chosen by the seed. */
public final class AllGroups {
  /** Assigned in the consumer group and the streams group; it has no records. */
  public static final String INPUT = "input";

  public static final String CHANGELOG = "streams-changelog";
  public static final int INPUT_PARTITIONS = 4;

  /** Read by the share group. */
  public static final String QUEUE = "data";

  public static final int QUEUE_PARTITIONS = 2;
  public static final String DEAD_LETTERS = "dlq.queue";
  public static final String SHARE_GROUP = QueueGroup.ID;
  static final int HEARTBEAT_MS = 400;

  private final Surroundings world;
  private final int sessionMs;
  private final int deliveryLimit;
  private final boolean hasDeadLetters;
  private final List<OwningGroup> owning;
  private final QueueGroup queue;

  public AllGroups(Surroundings world, int sessionMs) {
    this.world = world;
    this.sessionMs = sessionMs;
    this.deliveryLimit = world.between(2, 5);
    this.hasDeadLetters = world.chance(0.5);
    this.owning =
        List.of(OwningGroup.ofConsumers(world, sessionMs), OwningGroup.ofStreams(world, sessionMs));
    this.queue = new QueueGroup(world, sessionMs, deliveryLimit);
  }

  /** Chooses them; to be called once. */
  public Map<String, String> brokerSettings() {
    Map<String, Integer> settings = new TreeMap<>();
    for (String type : List.of("group.consumer.", "group.share.", "group.streams.")) {
      settings.put(type + "session.timeout.ms", sessionMs);
      settings.put(type + "min.session.timeout.ms", sessionMs);
      settings.put(type + "heartbeat.interval.ms", HEARTBEAT_MS);
      settings.put(type + "min.heartbeat.interval.ms", HEARTBEAT_MS);
      settings.put(type + "assignment.interval.ms", 500 * world.between(0, 1));
    }
    settings.put("group.min.session.timeout.ms", sessionMs);
    settings.put("group.initial.rebalance.delay.ms", 300 * world.between(0, 1));
    settings.put("group.streams.initial.rebalance.delay.ms", 300 * world.between(0, 1));
    settings.put("group.streams.num.standby.replicas", 1);
    settings.put("group.share.delivery.count.limit", deliveryLimit);
    settings.put("group.share.record.lock.duration.ms", 1_000 * world.between(1, 2));
    settings.put("group.share.min.record.lock.duration.ms", 1_000);
    settings.put("share.coordinator.snapshot.update.records.per.snapshot", world.between(0, 20));
    settings.put("share.coordinator.write.timeout.ms", sessionMs / 2);
    settings.put("offsets.commit.timeout.ms", sessionMs / 2);
    Map<String, String> texts = new TreeMap<>();
    settings.forEach((name, value) -> texts.put(name, value.toString()));
    return texts;
  }

  public Map<String, String> shareGroupSettings() {
    Map<String, String> settings = new TreeMap<>(Map.of("share.auto.offset.reset", "earliest"));
    settings.put("errors.deadletterqueue.topic.name", hasDeadLetters ? DEAD_LETTERS : "");
    return settings;
  }

  /** The topics and the share group's settings must be there. */
  public void start() {
    owning.forEach(OwningGroup::start);
    queue.start();
  }

  // ---- what happens in the cluster

  /** A batch of {@code __consumer_offsets} is committed. */
  public void onGroupRecords(RecordBatch batch) {
    List<GroupRecord> records = SimulatedCoordinator.records(batch);
    records.forEach(record -> world.trace(() -> "committed: " + record));
    for (OwningGroup group : owning) {
      SimulatedCoordinator.offsets(batch).stream()
          .filter(written -> written.groupId().equals(group.id))
          .forEach(written -> group.offsets.onCommitted(written.offset().orElseThrow()));
      group.owners.onCommitted(of(group.id, records));
    }
    queue.epochs.onCommitted(of(QueueGroup.ID, records));
  }

  private static List<GroupRecord> of(String groupId, List<GroupRecord> records) {
    return records.stream().filter(record -> record.groupId().equals(groupId)).toList();
  }

  /** A batch of the dead-letter topic is committed. */
  public void onDeadLetters(RecordBatch batch) {
    ByteBuffer bytes = batch.bytes().nioBuffer(batch.start(), batch.sizeInBytes());
    for (var record : MemoryRecords.readableRecords(bytes).records()) {
      Map<String, String> headers = new HashMap<>();
      for (var header : record.headers()) {
        headers.put(header.key(), new String(header.value(), StandardCharsets.UTF_8));
      }
      queue
          .history(Integer.parseInt(headers.get("__dlq.errors.partition")))
          .onDeadLetter(Long.parseLong(headers.get("__dlq.errors.offset")));
    }
  }

  /** A broker asks for share state, or changes it. */
  public void onStateRequest(int brokerId, StateRequest request, Future<?> answer) {
    for (int i = 0; i < request.operations().size(); i++) {
      int position = i;
      StateOperation operation = request.operations().get(i);
      QueueHistory history = queue.history(operation.key().partition().partition());
      world.trace(() -> "broker " + brokerId + " sends " + operation);
      history.onOperation(brokerId, operation);
      answer.onSuccess(
          results -> {
            StateResult result = (StateResult) ((List<?>) results).get(position);
            world.trace(() -> "broker " + brokerId + " gets " + result + " for " + operation);
            if (operation instanceof StateOperation.Read && result.succeeded()) {
              history.onLoaded(result.state());
            }
          });
    }
  }

  // ---- at the end

  /** A group that has not settled. */
  public Optional<String> unrest() {
    return owning.stream().flatMap(group -> group.unrest().stream()).findFirst().or(queue::unrest);
  }

  /** No more offsets are committed, and the share group's offsets are watched. */
  public void beginEnd() {
    owning.forEach(OwningGroup::stopCommitting);
    queue.admin.watchOffsets();
  }

  /** The share group's offsets, unless they are at the end. */
  public Optional<String> backlog() {
    return queue.admin.backlog();
  }

  /** A record that was neither accepted nor given up in due form. */
  public Optional<String> unfinishedRecord() {
    return queue.histories().stream()
        .flatMap(history -> history.unfinished(hasDeadLetters).stream())
        .findFirst();
  }
}
