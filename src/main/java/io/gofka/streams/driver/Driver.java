package io.gofka.streams.driver;

import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.observe.Tracer;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedTopic;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.StreamsStatus;
import io.gofka.streams.TestDriver;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.operator.Times;
import io.gofka.streams.query.Page;
import io.gofka.streams.query.Question;
import io.gofka.streams.query.StateReader;
import io.gofka.streams.query.TypedQueries;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.state.HeapStore;
import io.gofka.streams.state.StateWrite;
import io.gofka.streams.state.StoredState;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.FillOffsets;
import io.gofka.streams.task.GlobalRows;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.InstanceStatus;
import io.gofka.streams.task.KeySample;
import io.gofka.streams.task.Now;
import io.gofka.streams.task.Task;
import io.gofka.streams.task.TaskEffect;
import io.gofka.streams.task.TaskSetup;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Graph;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Partitioning;
import io.gofka.streams.topology.StateSpec;
import io.gofka.streams.topology.TaskId;
import io.gofka.streams.topology.Topology;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/** A {@link TestDriver}. It commits after each step, and knows no pauses. */
public final class Driver implements TestDriver, TypedQueries, StateReader {
  private static final Logger LOG = Loggers.of(Driver.class);

  private final MemoryTopics topics;
  private final KnownTopics known = new KnownTopics();
  private final Set<Object> logged = new HashSet<>();
  private final List<Graph> versions = new ArrayList<>();
  private final Map<TopicPartition, Long> fetched = new HashMap<>();
  private final List<Task> tasks = new ArrayList<>();
  private final Map<TaskId, Set<TopicPartition>> inputs = new HashMap<>();
  private TaskSetup setup;
  private KeySample keys;
  private BlockingCalls calls;
  private Now now;
  private int keylessTurn;

  /** A method has thrown: the tasks may be anywhere, and begin again at what is committed. */
  private boolean isBroken;

  public Driver(Streams app, Instant start, int partitions) {
    if (partitions < 1) {
      throw new IllegalArgumentException("a topic needs at least one partition, not " + partitions);
    }
    this.topics = new MemoryTopics(partitions);
    this.now = new Now(0, Times.of(Objects.requireNonNull(start, "now")));
    restart(app);
  }

  @Override
  public void restart(Streams app) {
    Topology topology = Description.of(app).finish();
    if (setup != null && !setup.layout().topology().name().equals(topology.name())) {
      throw new IllegalArgumentException(
          "this driver runs %s, and %s is another application: start a driver for it"
              .formatted(setup.layout().topology().name(), topology.name()));
    }
    topics.upgrade(versions, topology);
    HandlerPolicy policy =
        topology.policy().end() == HandlerPolicy.End.NONE
            ? HandlerPolicy.of(FailurePolicy.stop().retries(0))
            : topology.policy();
    setup =
        new TaskSetup(
            topics.layOut(topology),
            new HeapStore(),
            topic -> Optional.of(topics.shape(topic)),
            policy,
            false,
            Tracer.NONE);
    versions.remove(topology.graph());
    versions.add(topology.graph());
    known.add(topology);
    logged.clear();
    setup.layout().tasks().forEach(id -> setup.layout().changelogs(id).forEach(this::restore));
    openTasks();
    settle();
  }

  private void restore(TopicPartition changelog, StateSpec state) {
    List<StoredRecord> records = topics.from(changelog, 0);
    var end = new Checkpoint(Uuids.ZERO, records.size(), now.timestampMs());
    setup.store().write(List.of(new StateWrite(changelog, state.format().restore(records), end)));
  }

  private void openTasks() {
    tasks.clear();
    keys = new KeySample(setup.layout());
    calls = new BlockingCalls();
    for (TaskId id : setup.layout().tasks()) {
      Map<TopicPartition, InputOffset> offsets = new LinkedHashMap<>();
      for (TopicPartition input : setup.layout().inputs(id).keySet()) {
        offsets.put(input, topics.committed(input));
      }
      FillOffsets.toReadAgain(id, setup, offsets)
          .forEach(input -> offsets.put(input, InputOffset.at(0)));
      offsets.forEach((input, offset) -> fetched.put(input, offset.offset()));
      inputs.put(id, offsets.keySet());
      Task task = new Task(id, setup, offsets, now);
      task.checkKeysBy(keys);
      tasks.add(task);
    }
    isBroken = false;
  }

  @Override
  public void send(NewRecord record) {
    EncodedRecord encoded = RecordToSend.of(record).encode(now.timestampMs());
    known.require(encoded.topic());
    int partitions = topics.shape(encoded.topic()).partitions();
    int partition =
        Partitioning.of(encoded, partitions).orElseGet(() -> keylessTurn++ % partitions);
    if (partition >= partitions) {
      throw new IllegalArgumentException(
          "%s has no partition %s: this driver's topics have %s"
              .formatted(encoded.topic(), partition, partitions));
    }
    topics.append(new TopicPartition(encoded.topic(), partition), encoded);
    settle();
  }

  @Override
  public void advance(Duration duration) {
    long byMs = Times.of(duration, 0, "the time by which the clock moves");
    now = new Now(now.nowMs() + byMs, now.timestampMs() + byMs);
    settle();
  }

  /** Runs the tasks until a whole round has changed nothing. */
  private void settle() {
    if (isBroken) {
      openTasks();
    }
    isBroken = true;
    for (boolean isBusy = true; isBusy; ) {
      loadGlobalTables();
      boolean hasRecords = topics.hasTime(setup.layout().topology().timedInputs());
      isBusy = false;
      for (Task task : tasks) {
        if (hasRecords) {
          task.onApplicationHasRecords();
        }
        fetch(task);
        isBusy |= work(task);
      }
    }
    isBroken = false;
  }

  private void loadGlobalTables() {
    for (TypedTopic<?, ?> topic : setup.layout().topology().globalTables()) {
      for (int number = 0; number < topics.shape(topic.name()).partitions(); number++) {
        TopicPartition partition = new TopicPartition(topic.name(), number);
        StoredState loaded = setup.store().state(GlobalRows.checkpointOf(partition));
        long offset = loaded.checkpoint().map(Checkpoint::offset).orElse(0L);
        List<StoredRecord> records = topics.from(partition, offset);
        var end = new Checkpoint(Uuids.ZERO, offset + records.size(), now.timestampMs());
        setup.store().write(GlobalRows.writes(topic, number, records, end));
        GlobalRows.missingKeyWarning(records).ifPresent(text -> warnOnce(topic.name(), text));
      }
    }
  }

  private void fetch(Task task) {
    for (TopicPartition input : inputs.get(task.id())) {
      List<StoredRecord> records = topics.from(input, fetched.get(input));
      long end = fetched.merge(input, (long) records.size(), Long::sum);
      task.onFetched(new Fetched(input, records, end, end, end, now));
    }
  }

  /** Returns whether it has committed anything. */
  private boolean work(Task task) {
    boolean hasCommitted = false;
    for (boolean goesOn = true; goesOn; ) {
      goesOn = task.run(now, 1, Task.Mode.ALL);
      List<TaskEffect> effects = task.takeEffects();
      effects.forEach(effect -> carryOut(task, effect));
      goesOn |= effects.contains(new TaskEffect.SampleNeeded());
      if (task.canSeal() && task.hasSomething(now.nowMs())) {
        task.onCommitted(topics.commit(task.seal(now), now.timestampMs()), now);
        hasCommitted = true;
      }
      goesOn = goesOn || calls.awaitOne(now) || task.wakeAtMs() <= now.nowMs();
    }
    return hasCommitted;
  }

  private void updateKeySample() {
    List<StoredRecord> records = new ArrayList<>();
    Map<TopicPartition, Long> ends = new HashMap<>();
    for (TopicPartition partition : keys.partitions()) {
      List<StoredRecord> next = topics.from(partition, keys.endOffset(partition));
      records.addAll(next);
      ends.put(partition, keys.endOffset(partition) + next.size());
    }
    keys.update(records, ends);
  }

  private void warnOnce(Object subject, String text) {
    if (logged.add(subject)) {
      LOG.warn("{}", text);
    }
  }

  private void carryOut(Task task, TaskEffect effect) {
    switch (effect) {
      case TaskEffect.Call call -> calls.add(task, call);
      case TaskEffect.Warning warning -> warnOnce(warning.subject(), warning.text());
      case TaskEffect.SampleNeeded _ -> {
        updateKeySample();
        task.onSampleUpdated();
      }
      case TaskEffect.Stopped(String problem, Throwable cause) -> rethrow(cause, problem);
      case TaskEffect.TopicNeeded _,
          TaskEffect.BacklogNeeded _,
          TaskEffect.HeaderRead _,
          TaskEffect.TimeReached _ -> {
        // The driver has all topics, no backlog, and no other application.
      }
    }
  }

  /** Keeps the class of the failure, which tests expect, and adds operator, topic and offset. */
  private static void rethrow(Throwable cause, String problem) {
    if (cause instanceof GofkaException.BadData) {
      throw new GofkaException.BadData(problem, cause.getCause());
    }
    var place = new IllegalStateException(problem);
    place.setStackTrace(new StackTraceElement[0]);
    cause.addSuppressed(place);
    if (cause instanceof Error error) {
      throw error;
    }
    throw cause instanceof RuntimeException unchecked
        ? unchecked
        : new IllegalStateException(problem, cause);
  }

  @Override
  public <K, V> List<StreamRecord<K, V>> take(Topic<K, V> topic) {
    TypedTopic<K, V> typed =
        PlacedCodec.input(setup.layout().topology().name(), TypedTopic.of(topic));
    known.requireForTake(typed.name());
    return topics.take(typed.name()).stream()
        .map(
            record ->
                new StreamRecord<>(
                    Datum.valueOf(Datum.inputKey(record.key(), typed.key(), record.headers())),
                    Datum.valueOf(
                        Datum.inputValue(record.value(), typed.value(), record.headers())),
                    Instant.ofEpochMilli(record.timestampMs()),
                    record.headers()))
        .toList();
  }

  @Override
  public StreamsStatus status() {
    return new InstanceStatus(tasks.stream().map(task -> task.status(now.nowMs())).toList());
  }

  @Override
  public StateReader reader() {
    return this;
  }

  @Override
  public Uni<Layout> layout() {
    return Uni.createFrom().item(() -> setup.layout());
  }

  @Override
  public Uni<Page> read(Question question) {
    return Uni.createFrom()
        .item(() -> Page.of(setup.store().state(question.changelog()), question.range()));
  }

  @Override
  public Uni<byte[]> readGlobal(String topic, Bytes key) {
    return Uni.createFrom().item(() -> setup.store().state(GlobalRows.rowsOf(topic)).get(key));
  }
}
