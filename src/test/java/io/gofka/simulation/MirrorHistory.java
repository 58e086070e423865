package io.gofka.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.KeyValues;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.log.shard.SimulatedShard.Standing;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.simulation.MirrorWorkload.Situation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What must hold of mirrored partitions.
 *
 * <ol>
 *   <li>Fillers aside, a mirrored batch equals the source's at that offset, except its epoch.
 *   <li>Nothing is omitted that the source still has, and the end never falls.
 *   <li>No client writes before PROMOTED, and no mirror after ENDING.
 *   <li>After promotion, no transaction of the source is open, and every acknowledged record is
 *       there exactly once.
 *   <li>Copied group offsets never exceed the end.
 *   <li>After a planned promotion of a quiet source, both sides have the same records, or the same
 *       value for each key.
 * </ol>
 *
 * <p>A power failure of all brokers may take records from a promoted topic without {@code
 * gofka.durability=fsync}, and from a mirrored one with a {@code gofka.durability=os} of its own,
 * except those that the promotion has synced on the in-sync replicas.
 */
final class MirrorHistory {
  private final MirrorWorkload workload;
  private final Map<TopicIdPartition, Log> logs = new TreeMap<>();

  private static final class Log {
    private final TopicIdPartition id;
    private final SimulatedSource source;

    /** All that a leader has ever appended. */
    private final List<RecordBatch> mirrored = new ArrayList<>();

    /** Keys, and the number of blackouts before they were sent. */
    private final Map<String, Integer> acknowledged = new TreeMap<>();

    /** The in-sync replicas after the sync, by leader epoch. */
    private final Map<Integer, List<Integer>> syncedOn = new HashMap<>();

    private List<Integer> endedOn = List.of();
    private long endedAt = -1;
    private int epoch = -1;
    private int fellInEpoch;
    private long checkedEnd;
    private long committedEnd;
    private long lastFiller = -1;
    private boolean hasFallen;
    private boolean mayLackItsEnd;
    private boolean isUnverifiable;

    Log(TopicIdPartition id, SimulatedSource source) {
      this.id = id;
      this.source = source;
    }

    void onLeaderSeen(Standing leader) {
      if (leader.leadsInEpoch() >= fellInEpoch) {
        committedEnd = Math.max(committedEnd, leader.highWatermark());
      }
    }

    void require(boolean holds, String invariant, Supplier<Object> what) {
      if (!holds) {
        throw new Violation(invariant, id + ": " + what.get());
      }
    }
  }

  MirrorHistory(MirrorWorkload workload) {
    this.workload = workload;
  }

  private List<Log> logsOf(MirroredTopicImage mirrored) {
    TopicImage topic = workload.agreed().image().topic(mirrored.topicId()).orElseThrow();
    return IntStream.range(0, topic.partitions().size())
        .mapToObj(
            i ->
                logs.computeIfAbsent(
                    topic.partition(i),
                    id -> new Log(id, workload.source().partition(mirrored.sourceTopicId(), i))))
        .toList();
  }

  private PartitionImage state(TopicIdPartition id) {
    return workload
        .agreed()
        .image()
        .topic(id.topicId())
        .orElseThrow()
        .partitions()
        .get(id.partition());
  }

  // ---- at every moment

  /** The controllers have changed a topic's state. */
  void onChanged(MirroredTopicImage before, MirroredTopicImage topic) {
    List<Log> all = logsOf(topic);
    if (topic.state() == State.STOPPED && before.state() != State.STOPPED) {
      boolean diverged = topic.reason() == StopReason.DIVERGED;
      workload.count(diverged ? Situation.STOPPED_AS_DIVERGED : Situation.STOPPED_AS_DELETED);
      boolean isTrue =
          !workload.source().has(topic.sourceTopicId())
              || (diverged
                  && all.stream()
                      .anyMatch(log -> log.mirrored.stream().anyMatch(log.source::hasLost)));
      all.get(0).require(isTrue, "a topic stops for a true reason", () -> topic);
    }
    if (topic.unsure() && !before.unsure()) {
      workload.count(Situation.UNSURE);
    }
    for (Log log : all) {
      boolean hasEnded =
          topic.state() == State.PROMOTED || topic.endedPartitions().contains(log.id.partition());
      if (hasEnded && log.endedAt < 0) {
        log.endedOn = log.syncedOn.get(state(log.id).leaderEpoch());
        log.require(log.endedOn != null, "a partition ends before its promotion", () -> topic);
        log.endedAt = log.committedEnd;
      }
      log.endedOn = log.endedOn.stream().filter(state(log.id).replicas()::contains).toList();
    }
  }

  /** A leader has aborted the open transactions, and synced the log. */
  void onSynced(TopicIdPartition id, int epoch) {
    if (workload.agreed().image().topic(id.topicId()).isPresent()) {
      logs.get(id).syncedOn.putIfAbsent(epoch, state(id).isr());
      if (state(id).leaderEpoch() == epoch && logs.get(id).endedAt < 0) {
        for (int replica : state(id).isr()) {
          requireSynced(workload.broker(replica).orElseThrow(), id, logs.get(id).committedEnd);
        }
      }
    }
  }

  private void requireSynced(SimulatedBroker broker, TopicIdPartition id, long offset) {
    if (workload
        .replicas(broker)
        .filter(it -> it.shard().hasUnsyncedBelow(id, offset))
        .isPresent()) {
      throw new Violation(
          "a partition ends when its ISR has synced",
          "%s: %s hasn't synced up to %d".formatted(id, broker.name(), offset));
    }
  }

  void onAcknowledged(TopicIdPartition id, String key, int blackouts) {
    logs.get(id).acknowledged.put(key, blackouts);
  }

  void onOffset(TopicIdPartition id, long offset) {
    Log log = logs.get(id);
    // An offset that was copied before a power failure may lie beyond the shortened log.
    if (log != null) {
      log.require(
          offset <= log.committedEnd || log.hasFallen,
          "copied offsets never exceed the end",
          () -> offset + " of " + log.committedEnd);
    }
  }

  /** A broker's logs may have changed. */
  void look(SimulatedBroker broker, SimulatedShard shard) {
    // A leader goes on copying a deleted topic until it learns of the deletion.
    for (Log log : logs.values()) {
      if (workload.agreed().image().topic(log.id.topicId()).isEmpty()) {
        shard.standing(log.id).filter(it -> it.leadsInEpoch() >= 0).ifPresent(log::onLeaderSeen);
      }
    }
    for (MirroredTopicImage topic : workload.mirrored()) {
      for (Log log : logsOf(topic)) {
        Standing here = shard.standing(log.id).orElse(null);
        if (here == null) {
          continue;
        }
        if (here.leadsInEpoch() >= 0) {
          // A replaced leader may still commit what the next one has, too.
          boolean isCurrent = here.leadsInEpoch() == state(log.id).leaderEpoch();
          if (isCurrent && log.epoch != here.leadsInEpoch()) {
            onElected(log, broker, here);
          }
          log.onLeaderSeen(here);
          lookAtNewBatches(log, topic, shard, here, isCurrent);
        }
        if (here.logStartOffset() <= log.lastFiller) {
          requireNothingUndecided(log, broker, shard, here);
        }
        log.require(
            here.logStartOffset() <= log.source.logStartOffset(), "nothing is omitted", () -> here);
      }
    }
  }

  private void onElected(Log log, SimulatedBroker broker, Standing here) {
    log.epoch = here.leadsInEpoch();
    log.checkedEnd = here.logEndOffset();
    if (here.logEndOffset() > log.committedEnd && log.endedAt < 0) {
      workload.count(Situation.ELECTED_WITH_UNCOMMITTED_BATCHES);
    } else if (here.logEndOffset() < log.committedEnd) {
      Supplier<Object> what =
          () ->
              "%s leads with %s of %d; ended at %d on %s"
                  .formatted(broker.name(), here, log.committedEnd, log.endedAt, log.endedOn);
      boolean isUnsynced = workload.copiesUnsynced() || log.endedAt >= 0;
      log.require(isUnsynced && workload.mayHaveLostSince(0), "the end never falls", what);
      if (here.logEndOffset() < log.endedAt) {
        log.require(
            !log.endedOn.contains(workload.idOf(broker)) || log.mayLackItsEnd,
            "the promotion outlasts a power failure",
            what);
        log.mayLackItsEnd = true;
      }
      workload.count(Situation.END_FALLS);
      log.hasFallen |= log.endedAt < 0 || log.mayLackItsEnd;
      log.committedEnd = here.logEndOffset();
      log.fellInEpoch = log.epoch;
    }
  }

  private void lookAtNewBatches(
      Log log, MirroredTopicImage topic, SimulatedShard shard, Standing here, boolean isCurrent) {
    if (here.leadsInEpoch() != log.epoch || here.logEndOffset() <= log.checkedEnd) {
      return;
    }
    for (RecordBatch batch : shard.rawBatches(log.id, log.checkedEnd)) {
      long from = log.checkedEnd;
      log.checkedEnd = batch.nextOffset();
      if (batch.baseOffset() - from >= Integer.MAX_VALUE) {
        workload.count(Situation.GAP_BEYOND_A_SEGMENT);
      }
      if (Filler.is(batch)) {
        workload.count(Situation.FILLER);
        log.lastFiller = batch.baseOffset();
      } else if (log.source.hasStored(batch)) {
        log.mirrored.add(batch);
        RecordBatch before =
            shard.rawBatches(log.id, Math.max(from - 1, here.logStartOffset())).get(0);
        log.require(
            !log.source.hasLost(before) || log.source.hasLost(batch) || log.isUnverifiable,
            "a copy that has diverged doesn't go on",
            () -> batch + " follows " + before);
        log.require(!isCurrent || log.endedAt < 0, "no mirror writes after the end", () -> batch);
        boolean omits =
            log.source.batches().stream()
                .anyMatch(it -> it.baseOffset() >= from && it.nextOffset() <= batch.baseOffset());
        // A source that has lost this batch may have written other batches into the gap since.
        log.require(
            !omits || log.source.hasLost(batch), "nothing is omitted", () -> from + " to " + batch);
      } else if (batch.recordsCount() == 0) {
        workload.count(Situation.GAP_AT_THE_END);
        boolean omits =
            log.source.batches().stream()
                .anyMatch(it -> it.nextOffset() > from && it.baseOffset() < batch.nextOffset());
        log.require(!omits, "nothing is omitted", () -> from + " to " + batch);
      } else if (batch.isControl()) {
        workload.count(Situation.TRANSACTION_ABORTED);
        log.require(
            topic.state() == State.ENDING || !isCurrent,
            "mirrored batches equal the source's",
            () -> batch);
      } else {
        log.require(isFromHere(batch), "mirrored batches equal the source's", () -> batch);
        log.require(
            topic.state() == State.PROMOTED, "no client writes before the promotion", () -> batch);
      }
    }
  }

  /** A filler makes a replica forget open transactions, so their records must be deleted before. */
  private static void requireNothingUndecided(
      Log log, SimulatedBroker broker, SimulatedShard shard, Standing here) {
    List<RecordBatch> before =
        shard.rawBatches(log.id, here.logStartOffset()).stream()
            .filter(batch -> batch.baseOffset() < log.lastFiller)
            .toList();
    List<RecordBatch> after = shard.rawBatches(log.id, log.lastFiller);
    if (!after.isEmpty() && Filler.is(after.get(0))) {
      log.require(
          KeyValues.of(before).undecided().tailSet(here.logStartOffset()).isEmpty(),
          "no undecided record is readable before a filler",
          () -> broker.name() + " has " + here);
    }
  }

  /** The source is asked: if it has removed a lost batch's offset, no overlap can show the loss. */
  void onSourceAsked() {
    for (Log log : logs.values()) {
      log.isUnverifiable =
          log.isUnverifiable
              || (log.source.hasLostAny()
                  && log.mirrored.stream()
                      .anyMatch(
                          it -> log.source.hasLost(it) && log.source.hasRemoved(it.lastOffset())));
    }
  }

  // ---- at rest

  /** Whether all of the source's partitions are here, and committed up to their ends. */
  boolean hasReachedTheSource(MirroredTopicImage topic) {
    List<Log> all = logsOf(topic);
    return workload.source().has(topic.sourceTopicId())
        && all.size() == workload.source().current(all.get(0).id.topic()).size()
        && all.stream()
            .allMatch(
                log ->
                    log.committedEnd == log.source.logEndOffset()
                        && workload.committedLog(log.id.topic(), log.id.partition()).isPresent());
  }

  /** What differs between a topic here and at the source; empty if it has all, and nothing else. */
  Optional<String> difference(MirroredTopicImage topic) {
    return logsOf(topic).stream()
        .flatMap(log -> difference(log).stream().map(it -> log.id + " " + it))
        .findFirst();
  }

  private Optional<String> difference(Log log) {
    List<RecordBatch> all = workload.committedLog(log.id.topic(), log.id.partition()).orElse(null);
    if (all == null) {
      return Optional.of("is not committed");
    }
    long start = log.source.logStartOffset();
    List<RecordBatch> here =
        all.stream().filter(it -> it.nextOffset() > start && !isFromHere(it)).toList();
    if (log.isUnverifiable) {
      return Optional.empty();
    } else if (here.stream().anyMatch(log.source::hasLost)) {
      return Optional.of("has a batch that the source has lost");
    } else if (log.id.topic().equals(MirrorSource.TABLE) && log.source.hasLostAny()) {
      return Optional.empty(); // The source's cleaner may have relied on a lost record.
    }
    Object mine = content(log, here);
    Object theirs = content(log, log.source.batches());
    if (mine instanceof KeyValues table
        && theirs instanceof KeyValues other
        && !other.undecided().containsAll(table.undecided())) {
      workload.count(Situation.MARKER_MISSED);
    }
    return mine.equals(theirs)
        ? Optional.empty()
        : Optional.of("has " + mine + ", the source " + theirs);
  }

  private static Object content(Log log, List<RecordBatch> batches) {
    return log.id.topic().equals(MirrorSource.TABLE)
        ? KeyValues.of(batches)
        : batches.stream()
            .filter(it -> !Filler.is(it))
            .map(it -> it.baseOffset() + ":" + it.crc())
            .toList();
  }

  /** Whether a power failure has taken committed records of the source. */
  boolean hasFallen(MirroredTopicImage topic) {
    return logsOf(topic).stream().anyMatch(log -> log.hasFallen);
  }

  boolean hasSourceLostAny(MirroredTopicImage topic) {
    return logsOf(topic).stream().anyMatch(log -> log.source.hasLostAny());
  }

  /** When all replicas are in sync, and nothing is written any more. */
  void requirePromoted(MirroredTopicImage topic) {
    for (Log log : logsOf(topic)) {
      Set<Object> contents = new HashSet<>();
      long start =
          state(log.id).replicas().stream()
              .mapToLong(id -> shard(id).standing(log.id).orElseThrow().logStartOffset())
              .max()
              .orElseThrow();
      for (int replica : state(log.id).replicas()) {
        SimulatedShard shard = shard(replica);
        List<RecordBatch> batches = shard.rawBatches(log.id, start);
        contents.add(content(log, batches));
        boolean isClosed =
            shard.lastStableOffset(log.id) == shard.logEndOffset(log.id)
                && KeyValues.of(batches).undecided().tailSet(start).isEmpty();
        log.require(
            isClosed || log.mayLackItsEnd,
            "no transaction is open after the promotion",
            () ->
                replica
                    + " has "
                    + shard.standing(log.id)
                    + " "
                    + KeyValues.of(batches).undecided());
        List<String> keys =
            batches.stream()
                .filter(MirrorHistory::isFromHere)
                .map(MirrorHistory::firstKey)
                .toList();
        log.acknowledged.forEach(
            (key, blackouts) -> {
              int times = Collections.frequency(keys, key);
              log.require(
                  times == 1 || (times == 0 && workload.mayHaveLostSince(blackouts)),
                  "an acknowledged record is there once",
                  () -> key + " is there " + times + " times");
            });
      }
      log.require(contents.size() == 1, "equal logs at the end", () -> contents);
    }
  }

  private SimulatedShard shard(int brokerId) {
    return workload.broker(brokerId).flatMap(workload::replicas).orElseThrow().shard();
  }

  private static boolean isFromHere(RecordBatch batch) {
    return !batch.isControl() && firstKey(batch).startsWith(MirrorProducer.PREFIX);
  }

  private static String firstKey(RecordBatch batch) {
    try (RawRecords records = new RawRecords(batch)) {
      return records.next() ? new String(records.fields().get(0), UTF_8) : "";
    }
  }
}
