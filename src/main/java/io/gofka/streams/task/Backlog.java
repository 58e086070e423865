package io.gofka.streams.task;

import io.gofka.common.TopicPartition;
import io.gofka.streams.topology.JoinPlan;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Works out from committed offsets and log ends when the senders of repartition topics have caught
 * up. Nothing is written for that, so a silent sender stays silent. Pure; times are monotonic.
 *
 * <p>A sender has caught up at a time when its offsets have passed all that its inputs had then,
 * and no such record waits in its state. For an input that is a repartition topic, that includes
 * what the senders before it had yet to write.
 */
public final class Backlog {
  /** A queue of another version that stands for this long may be waiting for this version. */
  private static final long STALLED_AFTER_MS = 30_000;

  private static final Comparator<JoinPlan.Lane> UPSTREAM_FIRST =
      Comparator.comparingInt(
          lane -> lane instanceof JoinPlan.Delayed table ? table.node().id() : -1);

  /** The results of all input that existed at {@code caughtUpAtMs} are below {@code endOffset}. */
  record Report(long caughtUpAtMs, long endOffset) {}

  /**
   * @param offsets of the sender's inputs
   * @param ends the log ends at the first check that showed these offsets
   */
  private record Sender(long caughtUpAtMs, List<Long> offsets, Map<TopicPartition, Long> ends) {}

  /** The outcome of a check, for any thread. */
  public static final class Snapshot {
    private final Map<String, List<Sender>> senders;

    private Snapshot(Map<String, List<Sender>> senders) {
      this.senders = Map.copyOf(senders);
    }

    List<Report> reportsFor(TopicPartition input) {
      return senders.get(input.topic()).stream()
          .map(sender -> new Report(sender.caughtUpAtMs(), sender.ends().get(input)))
          .toList();
    }
  }

  /** How far the reader of a partition or a queue is. */
  static final class Progress {
    long caughtUpAtMs = Long.MIN_VALUE;

    /** Kept until it is reached, since a busy task is never at the latest end. */
    Report goal;

    /** Returns {@link #caughtUpAtMs}. */
    long onCheck(long offset, Report latest) {
      if (goal != null && offset >= goal.endOffset()) {
        caughtUpAtMs = Math.max(caughtUpAtMs, goal.caughtUpAtMs());
        goal = null;
      }
      if (offset >= latest.endOffset()) {
        caughtUpAtMs = Math.max(caughtUpAtMs, latest.caughtUpAtMs());
      } else if (goal == null) {
        goal = latest;
      }
      return caughtUpAtMs;
    }
  }

  /** A sender's queue that only another version has. */
  private static final class RenamedQueue {
    final Progress progress = new Progress();
    private long first = -1;
    private long movedAtMs;

    boolean isStalled(InputOffset.Waiting queue, long nowMs) {
      if (queue.first() != first) {
        first = queue.first();
        movedAtMs = nowMs;
      }
      return nowMs - movedAtMs >= STALLED_AFTER_MS;
    }
  }

  /**
   * A lane of a sender: the input whose offset tells of it, its name there, and each sender's
   * progress in its queue.
   *
   * @param formerName of its queue in a version without the stream's codec
   * @param renamed each sender's progress in the queues of another version, by name; {@code null}
   *     where such queues don't count
   */
  private record Watched(
      String topic,
      String name,
      String formerName,
      boolean isRead,
      Map<Integer, Progress> queues,
      Map<Integer, Map<String, RenamedQueue>> renamed) {}

  private final Map<Source<?, ?>, List<Watched>> lanesBefore = new LinkedHashMap<>();
  private final Set<String> topics = new TreeSet<>();
  private final Set<String> internal;
  private final Set<String> queueNames = new HashSet<>(Set.of(MergingLane.WAITING));

  /** The queues of other versions that have stalled. They never count again. */
  private final Set<String> stalledNames = new HashSet<>();

  private final Map<TopicPartition, Progress> progress = new HashMap<>();
  private final Map<String, List<Sender>> senders = new HashMap<>();

  public Backlog(Topology topology) {
    JoinPlan plan = topology.joins();
    internal =
        topology.sources().stream()
            .filter(Source::isInternal)
            .map(Source::topicName)
            .collect(Collectors.toSet());
    plan.delayed()
        .forEach(way -> queueNames.addAll(List.of(plan.nameOf(way), plan.nameWithoutCodecs(way))));
    for (Node reader : plan.watchedReaders()) {
      Set<JoinPlan.Lane> passed = plan.lanesOfSender(reader);
      List<Watched> lanes =
          passed.stream().sorted(UPSTREAM_FIRST).map(lane -> watch(plan, lane, passed)).toList();
      lanesBefore.put(reader.source().orElseThrow(), lanes);
      topics.add(topicOf(reader));
      lanes.forEach(lane -> topics.add(lane.topic()));
    }
  }

  private static Watched watch(JoinPlan plan, JoinPlan.Lane lane, Set<JoinPlan.Lane> passed) {
    return switch (lane) {
      case JoinPlan.Read(Node reader) ->
          new Watched(
              topicOf(reader),
              MergingLane.WAITING,
              MergingLane.WAITING,
              true,
              new HashMap<>(),
              null);
      case JoinPlan.Delayed way -> watchQueue(plan, way, passed);
    };
  }

  private static Watched watchQueue(
      JoinPlan plan, JoinPlan.Delayed way, Set<JoinPlan.Lane> passed) {
    Node keeper = plan.keeperOf(way.node()).orElseThrow();
    // A queue that isn't before the sender may wait for the sender, so to count it could deadlock.
    boolean passesAllQueues =
        plan.delayed().stream()
            .filter(each -> plan.keeperOf(each.node()).orElseThrow() == keeper)
            .allMatch(passed::contains);
    return new Watched(
        topicOf(keeper),
        plan.nameOf(way),
        plan.nameWithoutCodecs(way),
        false,
        new HashMap<>(),
        passesAllQueues ? new HashMap<>() : null);
  }

  private static String topicOf(Node reader) {
    return reader.source().orElseThrow().topicName();
  }

  /** The topics whose offsets and ends a check needs. */
  public Set<String> topics() {
    return topics;
  }

  /**
   * The end that counts. A sender's committed records may lie behind another sender's open
   * transaction; an open transaction in a topic of the user is no backlog yet.
   */
  public long endOf(TopicPartition partition, long lastStableOffset, long highWatermark) {
    return internal.contains(partition.topic()) ? highWatermark : lastStableOffset;
  }

  /**
   * @param ends asked for at {@code askedAtMs}, after the offsets had arrived
   */
  public Snapshot onCheck(
      Layout layout,
      Map<TopicPartition, InputOffset> offsets,
      Map<TopicPartition, Long> ends,
      long askedAtMs) {
    ObjLongConsumer<String> follow =
        (topic, completeAtMs) -> {
          for (int number = 0; number < layout.partitions(topic); number++) {
            var input = new TopicPartition(topic, number);
            progress
                .computeIfAbsent(input, any -> new Progress())
                .onCheck(
                    offsets.getOrDefault(input, InputOffset.at(0)).offset(),
                    new Report(completeAtMs, ends.get(input)));
          }
        };
    topics.stream()
        .filter(topic -> !internal.contains(topic))
        .forEach(topic -> follow.accept(topic, askedAtMs));
    for (Source<?, ?> source : lanesBefore.keySet()) {
      List<Sender> all =
          IntStream.range(0, layout.senders(source))
              .mapToObj(number -> check(source, number, layout, offsets, ends, askedAtMs))
              .toList();
      senders.put(source.topicName(), all);
      follow.accept(
          source.topicName(), all.stream().mapToLong(Sender::caughtUpAtMs).min().orElseThrow());
    }
    return new Snapshot(senders);
  }

  private Sender check(
      Source<?, ?> source,
      int number,
      Layout layout,
      Map<TopicPartition, InputOffset> offsets,
      Map<TopicPartition, Long> ends,
      long askedAtMs) {
    List<Sender> known = senders.getOrDefault(source.topicName(), List.of());
    Sender before =
        number < known.size() ? known.get(number) : new Sender(Long.MIN_VALUE, List.of(), ends);
    long caughtUpAtMs = Long.MAX_VALUE;
    boolean isHolding = false;
    List<Long> reached = new ArrayList<>();
    for (Watched lane : lanesBefore.get(source)) {
      var input = new TopicPartition(lane.topic(), number);
      InputOffset at = offsets.getOrDefault(input, InputOffset.at(0));
      if (at.waitingIn(JoinOrder.PAGES).isPresent()) {
        return new Sender(before.caughtUpAtMs(), List.of(), ends);
      }
      if (lane.isRead() && number < layout.partitions(lane.topic())) {
        caughtUpAtMs = Math.min(caughtUpAtMs, progress.get(input).caughtUpAtMs);
        reached.add(at.offset());
      }
      // The queue of a busy sender is never empty.
      var queue = at.waitingIn(lane.name()).or(() -> at.waitingIn(lane.formerName()));
      isHolding |= queue.isPresent();
      caughtUpAtMs =
          lane.queues()
              .computeIfAbsent(number, any -> new Progress())
              .onCheck(
                  queue.map(InputOffset.Waiting::first).orElse(Long.MAX_VALUE),
                  new Report(caughtUpAtMs, queue.map(InputOffset.Waiting::next).orElse(0L)));
      if (lane.renamed() != null) {
        var renamed = lane.renamed().computeIfAbsent(number, any -> new HashMap<>());
        caughtUpAtMs = checkRenamed(renamed, at, caughtUpAtMs, askedAtMs);
        isHolding |= !renamed.isEmpty();
      }
    }
    if (isHolding) {
      return new Sender(caughtUpAtMs, List.of(), ends);
    }
    boolean hasRested = !reached.isEmpty() && reached.equals(before.offsets());
    return new Sender(caughtUpAtMs, reached, hasRested ? before.ends() : ends);
  }

  /**
   * In a rolling upgrade, the sender may run a version that has other names for its queues. Such a
   * queue may also belong to a join that this version lacks, and wait for the sender's results. So
   * it counts only while it moves.
   */
  private long checkRenamed(
      Map<String, RenamedQueue> renamed, InputOffset at, long addedAtMs, long askedAtMs) {
    long caughtUpAtMs = addedAtMs;
    for (InputOffset.Waiting queue : at.waiting()) {
      if (queueNames.contains(queue.name()) || stalledNames.contains(queue.name())) {
        continue;
      }
      RenamedQueue known = renamed.computeIfAbsent(queue.name(), any -> new RenamedQueue());
      if (known.isStalled(queue, askedAtMs)) {
        stalledNames.add(queue.name());
      } else {
        caughtUpAtMs =
            known.progress.onCheck(queue.first(), new Report(caughtUpAtMs, queue.next()));
      }
    }
    renamed.keySet().removeIf(name -> at.waitingIn(name).isEmpty() || stalledNames.contains(name));
    return caughtUpAtMs;
  }
}
