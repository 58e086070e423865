package io.gofka.streams.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.observe.Tracer;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Streams;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.state.HeapStore;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.TaskId;
import io.gofka.streams.topology.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Partition 0 of a subtopology, whose owner is the test. Records are written as {@code
 * key=value@timestamp}, with {@code null} for what is missing.
 */
final class OwnedTask {
  static final long WALL_CLOCK_MS = 1_000_000;
  static final int MAX_RECORD_BYTES = 1_000;

  final HeapStore store = new HeapStore();
  final Set<String> unknownTopics = new HashSet<>();
  final Set<String> existingInternalTopics = new HashSet<>();
  private TaskSetup setup;
  private final TaskId id;
  private final Map<TopicPartition, InputOffset> committed = new HashMap<>();
  private final Map<TopicPartition, Long> endOffsets = new HashMap<>();
  private final Map<String, Long> positions = new HashMap<>();
  private final List<TaskEffect> effects = new ArrayList<>();
  private long nowMs;
  Task task;

  /** The first subtopology, with one partition in each topic. */
  OwnedTask(Streams app) {
    this(app, 0, 1);
  }

  OwnedTask(Streams app, int subtopology, int partitions) {
    Topology topology = Description.of(app).finish();
    setup = setupOf(topology, partitions);
    id = new TaskId(topology.subtopologies().get(subtopology).name(), 0);
    setup.layout().inputs(id).keySet().forEach(input -> committed.put(input, InputOffset.at(0)));
    openAgain();
  }

  private TaskSetup setupOf(Topology topology, int partitions) {
    Map<String, Integer> existing = new HashMap<>();
    topology.userTopics().forEach(topic -> existing.put(topic, partitions));
    existingInternalTopics.forEach(topic -> existing.put(topic, partitions));
    return new TaskSetup(
        new Layout(topology, existing),
        store,
        topic ->
            Optional.of(new TopicShape(partitions, MAX_RECORD_BYTES, false))
                .filter(shape -> !unknownTopics.contains(topic)),
        topology.policy(),
        true,
        Tracer.NONE);
  }

  /** Forgets all that isn't committed. */
  void openAgain() {
    task = new Task(id, setup, committed, now());
    effects.clear();
    committed.forEach((input, offset) -> positions.put(input.topic(), offset.offset()));
  }

  /** Opens the task of another version of the application, with what is committed. */
  void upgradeTo(Streams app) {
    setup = setupOf(Description.of(app).finish(), 1);
    openAgain();
  }

  Now now() {
    return new Now(nowMs, WALL_CLOCK_MS + nowMs);
  }

  void pass(long durationMs) {
    nowMs += durationMs;
  }

  long position(String topic) {
    return positions.get(topic);
  }

  /** An answer that reaches the end of the partition. */
  void fetch(String topic, String... records) {
    fetch(topic, 0, 0, records);
  }

  /**
   * @param unfetched committed records behind these
   * @param uncommitted records of open transactions behind those
   */
  void fetch(String topic, int unfetched, int uncommitted, String... records) {
    List<StoredRecord> stored = new ArrayList<>();
    for (String record : records) {
      String[] parts = record.split("[=@]");
      stored.add(next(topic, bytes(parts[0]), bytes(parts[1]), Long.parseLong(parts[2])));
    }
    answer(topic, stored, unfetched, uncommitted);
  }

  /** Of a repartition topic. */
  void fetchValue(String topic, String key, byte[] envelope) {
    answer(topic, List.of(next(topic, bytes(key), envelope, WALL_CLOCK_MS)), 0, 0);
  }

  void fetchMark(String topic, int senders, int sender, long timeMs, boolean byClock) {
    var time = new Envelope.SenderTime(sender, timeMs, byClock);
    fetchValue(topic, "null", new Envelope.Mark(senders, List.of(time)).encode());
  }

  /** Offsets of markers and aborted records. */
  void skipOffsets(String topic, int count) {
    positions.merge(topic, (long) count, Long::sum);
  }

  private StoredRecord next(String topic, byte[] key, byte[] value, long timestampMs) {
    skipOffsets(topic, 1);
    return new StoredRecord(topic, 0, position(topic) - 1, timestampMs, key, value, List.of());
  }

  private void answer(String topic, List<StoredRecord> records, int unfetched, int uncommitted) {
    long position = position(topic);
    task.onFetched(
        new Fetched(
            new TopicPartition(topic, 0),
            records,
            position,
            position + unfetched,
            position + unfetched + uncommitted,
            now()));
  }

  /** A check finds that each sender has written all that the task has fetched, and no more. */
  void learnThatSendersHaveCaughtUp() {
    Layout layout = setup.layout();
    var backlog = new Backlog(layout.topology());
    Map<TopicPartition, Long> ends = new HashMap<>();
    for (String topic : backlog.topics()) {
      for (int number = 0; number < layout.partitions(topic); number++) {
        long end = number == 0 ? positions.getOrDefault(topic, 0L) : 0;
        ends.put(new TopicPartition(topic, number), end);
      }
    }
    Map<TopicPartition, InputOffset> offsets = new HashMap<>();
    ends.forEach((partition, end) -> offsets.put(partition, InputOffset.at(end)));
    task.onBacklog(backlog.onCheck(layout, offsets, ends, nowMs));
  }

  /** By its committed offsets. */
  boolean hasWaitingRecords() {
    return committed.values().stream().anyMatch(offset -> !offset.waiting().isEmpty());
  }

  static byte[] bytes(String text) {
    return text.equals("null") ? null : text.getBytes(UTF_8);
  }

  static String text(byte[] bytes) {
    return bytes == null ? "null" : new String(bytes, UTF_8);
  }

  /** Until it can do no more. */
  void run() {
    run(Integer.MAX_VALUE, Task.Mode.ALL);
  }

  boolean run(int maxSteps, Task.Mode mode) {
    boolean hasMore = task.run(now(), maxSteps, mode);
    effects.addAll(task.takeEffects());
    return hasMore;
  }

  /** The effects of a kind since the last time. */
  <T extends TaskEffect> List<T> take(Class<T> kind) {
    effects.addAll(task.takeEffects());
    List<T> taken = effects.stream().filter(kind::isInstance).map(kind::cast).toList();
    effects.removeIf(kind::isInstance);
    return taken;
  }

  /** Makes a call whose {@code Uni} ends at once, and hands the outcome to the task. */
  void answer(TaskEffect.Call call) {
    call.uni()
        .subscribe()
        .with(
            result -> task.onAnswer(call, result, null, now()),
            failure -> task.onAnswer(call, null, failure, now()));
  }

  /** Runs, and answers all calls, until no more come. */
  void runWithCalls(Task.Mode mode) {
    List<TaskEffect.Call> calls = List.of();
    do {
      calls.forEach(this::answer);
      run(Integer.MAX_VALUE, mode);
      calls = take(TaskEffect.Call.class);
    } while (!calls.isEmpty());
  }

  SealedBatch seal() {
    return task.seal(now());
  }

  SealedBatch commit(SealedBatch batch) {
    Map<TopicPartition, Long> lastOffsets = new HashMap<>();
    for (EncodedRecord record : batch.records()) {
      var partition = new TopicPartition(record.topic(), record.partition());
      lastOffsets.put(partition, endOffsets.merge(partition, 1L, Long::sum) - 1);
    }
    committed.putAll(batch.offsets());
    task.onCommitted(lastOffsets, now());
    return batch;
  }

  SealedBatch runAndCommit() {
    run();
    return commit(seal());
  }

  /** Runs and commits, and returns what that has written to the topic {@code out}. */
  List<String> output() {
    return output(runAndCommit());
  }

  static List<String> output(SealedBatch batch) {
    return recordsTo("out", batch)
        .map(record -> text(record.key()) + "=" + text(record.value()) + "@" + record.timestampMs())
        .toList();
  }

  static Stream<EncodedRecord> recordsTo(String topic, SealedBatch batch) {
    return batch.records().stream().filter(record -> record.topic().equals(topic));
  }

  static long offset(String topic, SealedBatch batch) {
    return batch.offsets().get(new TopicPartition(topic, 0)).offset();
  }

  TaskStatus status() {
    return task.status(nowMs);
  }

  /** The least time of the inputs, after a run; -1 for none. */
  long timeMs() {
    run();
    return status().time().map(time -> time.toEpochMilli()).orElse(-1L);
  }

  static List<String> list(String records) {
    return Arrays.asList(records.split(" "));
  }

  /** The records that another task has written to this task's partition of a topic. */
  void fetchFrom(SealedBatch batch, String topic) {
    for (EncodedRecord sent : SealedBatch.recordsOf(List.of(batch), WALL_CLOCK_MS)) {
      if (sent.topic().equals(topic) && sent.partition() == 0) {
        var stored =
            new StoredRecord(
                topic, 0, position(topic), WALL_CLOCK_MS, sent.key(), sent.value(), sent.headers());
        skipOffsets(topic, 1);
        answer(topic, List.of(stored), 0, 0);
      }
    }
  }
}
