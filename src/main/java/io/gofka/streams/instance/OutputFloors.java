package io.gofka.streams.instance;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.status.OutputTimes;
import io.gofka.streams.status.TimeRecords;
import io.gofka.streams.task.OutputTime;
import io.gofka.streams.task.TaskEffect;
import io.gofka.streams.task.TimeHeader;
import io.gofka.streams.task.TopicShape;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.TaskId;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells the readers of each output its floor, which is the least committed time of all tasks: in
 * {@code APP.streams}, and by a {@link TimeHeader} in each transaction.
 */
final class OutputFloors {
  private static final long AFTER_COMMIT_MS = 2_000;

  /** For times that only follow a clock. */
  private static final long WHEN_IDLE_MS = 30_000;

  private final Scope scope;
  private final ClusterAccess access;
  private final Topics topics;
  private final Warnings warnings;
  private final StatusFeed own;
  private final Writers writers;
  private final String application;
  private final Set<String> outputs;
  private Layout layout;
  private OutputTimes times;
  private boolean hasNews = true;
  private boolean isUrgent;
  private boolean isSending;
  private long sentAtMs = Long.MIN_VALUE;

  OutputFloors(
      Scope scope,
      ClusterAccess access,
      Topics topics,
      Warnings warnings,
      StatusFeed own,
      Writers writers) {
    this.scope = scope;
    this.access = access;
    this.topics = topics;
    this.warnings = warnings;
    this.own = own;
    this.writers = writers;
    this.layout = topics.layout();
    this.application = layout.topology().name();
    this.outputs = layout.topology().outputs().topics();
    this.times = OutputTimes.of(layout);
  }

  /** With the tasks of partitions that have been added. */
  private OutputTimes times() {
    if (!layout.equals(topics.layout())) {
      layout = topics.layout();
      OutputTimes before = times;
      times = OutputTimes.of(layout);
      times.raiseTo(before);
    }
    return times;
  }

  /** Empty for a topic that is no output. */
  Optional<OutputTime> floor(String topic) {
    return times().floor(topic);
  }

  /** The application's own topic has new records. */
  void onPublished() {
    own.read().times().ifPresent(times()::raiseTo);
  }

  void onReached(TaskId task, TaskEffect.TimeReached reached) {
    reached
        .times()
        .forEach(
            (topic, time) -> {
              OutputTime before = times().raise(topic, task, time);
              if (!before.max(time).equals(before)) {
                hasNews = true;
                isUrgent |= reached.isByCommit() || time.completeMs() > before.completeMs();
              }
            });
  }

  /** To be called about once a second. */
  void onTick() {
    for (String output : outputs) {
      if (times().setUpstream(output, writers.upstreamOf(output))) {
        hasNews = true;
        isUrgent = true;
      }
    }
    long nowMs = scope.now().nowMs();
    if (isSending || nowMs < sentAtMs + (isUrgent ? AFTER_COMMIT_MS : WHEN_IDLE_MS)) {
      return;
    }
    List<EncodedRecord> news = takeNews();
    if (!news.isEmpty()) {
      isSending = true;
      sentAtMs = nowMs;
      scope.when(access.send(news), sent -> isSending = false, this::onNotSent);
    }
  }

  /** The record for {@code APP.streams}, unless the last one is up to date. */
  List<EncodedRecord> takeNews() {
    if (!hasNews || outputs.isEmpty()) {
      return List.of();
    }
    hasNews = false;
    isUrgent = false;
    return List.of(new TimeRecords(application).times(times(), scope.now().timestampMs()));
  }

  private void onNotSent(Throwable cause) {
    isSending = false;
    hasNews = true;
    isUrgent = true;
    warnings.warn(
        OutputFloors.class,
        "The time of the outputs can't be written, so the applications that read them wait: "
            + cause.getMessage(),
        Optional.empty());
  }

  /**
   * Gives headers to the records of a transaction. A partition's first record names the writer
   * before any timestamp counts; in a compacted topic that may be any record. Its last record has
   * the floor after the transaction, since readers get that record only after the commit, and there
   * may be no further transaction for long.
   *
   * @param tasks those whose batches the transaction has
   */
  void addHeaders(List<EncodedRecord> records, List<RunningTask> tasks) {
    if (outputs.isEmpty() || own.read().hasInstanceWithoutTimes()) {
      return; // Readers would wait for a floor that stands until the upgrade is over.
    }
    Map<String, Written> written = new HashMap<>();
    for (int i = 0; i < records.size(); i++) {
      EncodedRecord record = records.get(i);
      if (outputs.contains(record.topic())) {
        written
            .computeIfAbsent(record.topic(), topic -> begin(topic, records))
            .onRecord(i, record.partition());
      }
    }
    written.forEach((topic, output) -> output.end(floorMsAfter(topic, tasks)));
  }

  private Written begin(String topic, List<EncodedRecord> records) {
    long floorMs = floor(topic).orElseThrow().timeMs();
    var before = new TimeHeader(application, floorMs, writers.upstreamOf(topic));
    return new Written(before, topics.shape(topic).orElseThrow(), records);
  }

  private long floorMsAfter(String topic, List<RunningTask> tasks) {
    Map<TaskId, OutputTime> sealed = new HashMap<>();
    tasks.forEach(
        task -> sealed.put(task.id(), task.sealedTimes().getOrDefault(topic, OutputTime.NONE)));
    return times().floorMsWith(topic, sealed);
  }

  /** One output in one transaction. A record gets its header when the next one is known. */
  private static final class Written {
    private final TimeHeader before;
    private final TopicShape shape;
    private final List<EncodedRecord> records;
    private final BitSet named = new BitSet();

    /** By partition: the index of its last record so far, or -1. */
    private int[] last = {};

    Written(TimeHeader before, TopicShape shape, List<EncodedRecord> records) {
      this.before = before;
      this.shape = shape;
      this.records = records;
    }

    void onRecord(int index, int partition) {
      if (partition >= last.length) {
        int known = last.length;
        last = Arrays.copyOf(last, Math.max(partition + 1, shape.partitions()));
        Arrays.fill(last, known, last.length, -1);
      }
      if (last[partition] >= 0 && !named.get(partition)) {
        named.set(partition, add(before, last[partition]) && !shape.compacts());
      }
      last[partition] = index;
    }

    void end(long floorMs) {
      var after = new TimeHeader(before.application(), floorMs, before.upstream());
      Arrays.stream(last).filter(index -> index >= 0).forEach(index -> add(after, index));
    }

    private boolean add(TimeHeader header, int index) {
      Optional<EncodedRecord> longer = header.addTo(records.get(index), shape);
      longer.ifPresent(record -> records.set(index, record));
      return longer.isPresent();
    }
  }
}
