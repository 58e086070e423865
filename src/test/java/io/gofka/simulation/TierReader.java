package io.gofka.simulation;

import io.gofka.common.ErrorCode;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadRecords.Source;
import io.gofka.log.message.ReadResult;
import io.gofka.log.message.ReadResult.AbortedTransaction;
import io.gofka.log.shard.SimulatedShard.Standing;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.simulation.TierHistory.Entry;
import io.gofka.simulation.TierWorkload.Situation;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A consumer of a tiered partition. While there are faults, it jumps back, searches by time, and
 * also asks followers. Answers are checked at the broker, where its log is known.
 */
final class TierReader {
  private final TierWorkload workload;
  private final DataClients clients;
  private final World world;
  private final int index;
  private final TierHistory history;
  private final IsolationLevel level;

  /** Since its last jump. */
  private final List<Entry> read = new ArrayList<>();

  private long position;
  private int leaderEpoch = -1;
  private int jumps;

  TierReader(TierWorkload workload, int index, IsolationLevel level) {
    this.workload = workload;
    this.clients = workload.dataClients();
    this.world = workload.cluster().world();
    this.index = index;
    this.history = workload.history(index);
    this.level = level;
  }

  void seek(long offset) {
    position = offset;
    read.clear();
    jumps++;
  }

  /** Also those of aborted transactions, which it has recognised as such. */
  List<Entry> read() {
    return read;
  }

  Optional<String> missing(long end) {
    return Optional.of("a reader of partition %d is at %d of %d".formatted(index, position, end))
        .filter(any -> position < end);
  }

  void poll() {
    clients.machine().afterwards(world.about(World.SECONDS), this::fetch);
  }

  private void fetch() {
    PartitionImage state = clients.ask(ReplicationWorkload.TOPIC, index).orElse(null);
    if (state == null || !state.hasLeader() || state.leaderEpoch() < leaderEpoch) {
      poll();
      return;
    }
    leaderEpoch = state.leaderEpoch();
    boolean roams = !workload.isHealed();
    if (roams && world.chance(0.07)) {
      seek(world.between(history.start() * 3 / 4, history.committedEnd()));
    }
    int asked =
        roams && world.chance(0.15)
            ? state.replicas().get((int) world.between(0, state.replicas().size() - 1))
            : state.leader();
    SimulatedBroker broker = workload.broker(asked).orElse(null);
    if (broker == null) {
      poll();
      return;
    }
    int lastEpoch =
        read.isEmpty() || asked != state.leader() ? -1 : last().batch.partitionLeaderEpoch();
    int maxBytes = (int) world.between(1, 1_500);
    var request =
        new PartitionRead(
            workload.id(index).orElseThrow(), position, maxBytes, leaderEpoch, lastEpoch);
    int jump = jumps;
    Optional<Entry> before = read.isEmpty() ? Optional.empty() : Optional.of(last());
    boolean searches = roams && world.chance(0.1);
    workload
        .calls()
        .ask(
            clients.machine(),
            broker,
            () -> searches ? search(broker, request) : ask(broker, request, before),
            workload.sessionTimeoutMs())
        .onComplete(
            answer -> {
              if (jump == jumps) {
                answer.run();
              }
              if (position > request.fetchOffset()) {
                fetch();
              } else {
                poll();
              }
            },
            cause -> poll());
  }

  private Entry last() {
    return read.get(read.size() - 1);
  }

  /** Completes with what the consumer does with the answer. */
  private Future<Runnable> ask(
      SimulatedBroker broker, PartitionRead asked, Optional<Entry> before) {
    Form form = world.chance(0.5) ? Form.BUFFER : Form.SENDABLE;
    var request =
        new ReadRecords(
            clients.nextReadId(),
            List.of(asked),
            1,
            asked.maxBytes(),
            2_000,
            level,
            form,
            Source.ANY_REPLICA);
    return broker
        .services()
        .bus()
        .request(LogAddresses.LOG_READ.at(0), request)
        .map(results -> check(broker, asked, before, DataConsumer.copied(results.get(0))));
  }

  private void require(boolean holds, String invariant, SimulatedBroker broker, Object... facts) {
    if (!holds) {
      throw new Violation(
          invariant,
          "%s, %s, start %d, %s: %s"
              .formatted(
                  broker.name(),
                  level,
                  history.start(),
                  history.pointer(),
                  Arrays.toString(facts)));
    }
  }

  private Runnable check(
      SimulatedBroker broker, PartitionRead asked, Optional<Entry> before, ReadResult result) {
    workload.onTouched(broker);
    Standing log =
        workload
            .replicas(broker)
            .flatMap(it -> it.shard().standing(asked.partition()))
            .orElse(null);
    long offset = asked.fetchOffset();
    if (log == null) {
      return () -> {};
    }
    if (result.error() == ErrorCode.OFFSET_OUT_OF_RANGE || result.divergingEpoch().isPresent()) {
      // A deposed leader answers for its own branch; the bucket may have got another one since.
      boolean isDeposed = log.leadsInEpoch() >= 0 && log.leadsInEpoch() < newestLeaderEpoch();
      boolean isLost =
          workload.isLossy()
              && (offset > log.logEndOffset()
                  || before.filter(it -> !history.isInBucket(it)).isPresent()
                  || before.filter(it -> isDeposed && !history.has(broker, it)).isPresent());
      boolean isBehind = (log.leadsInEpoch() < 0 || isDeposed) && offset > log.logEndOffset();
      boolean isDeleted = offset < history.start() + (result.divergingEpoch().isPresent() ? 1 : 0);
      require(
          isDeleted || isLost || isBehind || hasExpiredUntiered(broker, asked, log),
          "no consumer is reset from the start on",
          broker,
          asked,
          log,
          result);
      return () -> seek(isBehind ? asked.fetchOffset() : result.logStartOffset());
    }
    require(
        result.error() == ErrorCode.NONE || DataClients.RETRIABLE.contains(result.error()),
        "consumers can go on",
        broker,
        result);
    List<Entry> given = new ArrayList<>();
    List<AbortedTransaction> ahead = new ArrayList<>(result.abortedTransactions());
    Set<Long> aborting = new HashSet<>();
    for (RecordBatch batch : TierHistory.batches((ByteBuf) result.records().part())) {
      Entry entry = history.committed(batch, "read");
      require(
          batch.baseOffset() <= offset && offset < entry.end(),
          "nothing is skipped",
          broker,
          asked,
          entry);
      if (log.leadsInEpoch() >= 0 && offset < log.logStartOffset()) {
        workload.count(Situation.READ_FROM_THE_BUCKET);
      }
      // As Kafka's consumer does.
      var begun = ahead.stream().filter(it -> it.firstOffset() < entry.end()).toList();
      begun.forEach(it -> aborting.add(it.producerId()));
      ahead.removeAll(begun);
      boolean aborts = TierWriter.outcome(batch.producerEpoch()) == EndTxnMarker.Type.ABORT;
      if (batch.isControl() && aborts) {
        aborting.remove(batch.producerId());
      } else if (level == IsolationLevel.READ_COMMITTED
          && batch.isTransactional()
          && !batch.isControl()) {
        require(
            aborting.contains(batch.producerId()) == aborts,
            "read_committed gives the committed records and no others",
            broker,
            entry,
            log,
            result);
      }
      given.add(entry);
      offset = entry.end();
    }
    return () -> {
      read.addAll(given);
      position = given.isEmpty() ? position : last().end();
      world.note(position);
    };
  }

  private int newestLeaderEpoch() {
    return workload
        .topic(ReplicationWorkload.TOPIC)
        .orElseThrow()
        .partitions()
        .get(index)
        .leaderEpoch();
  }

  /**
   * A leader that hasn't heard that the topic is tiered applies the total retention, perhaps before
   * its successor does.
   */
  private boolean hasExpiredUntiered(SimulatedBroker broker, PartitionRead asked, Standing log) {
    return log.leadsInEpoch() >= 0
        && workload
            .replicas(broker)
            .flatMap(here -> here.shard().pointer(asked.partition()))
            .isEmpty()
        && asked.fetchOffset() < log.logStartOffset()
        && history.isDeletable(log.logStartOffset());
  }

  /** The first record from the start on that is not older than some time. */
  private Future<Runnable> search(SimulatedBroker broker, PartitionRead asked) {
    long timestampMs =
        clients.machine().timestampMs() - world.between(0, world.nowMicros() / World.MILLIS);
    var query = new FindOffsets.Query(asked.partition(), asked.currentLeaderEpoch(), timestampMs);
    long stableEnd =
        workload
            .replicas(broker)
            .map(it -> it.shard().lastStableOffset(asked.partition()))
            .orElse(0L);
    return broker
        .services()
        .bus()
        .request(LogAddresses.LOG_FIND_OFFSETS.at(0), new FindOffsets(List.of(query), level))
        .map(
            answers -> {
              FindOffsets.Found found = answers.get(0);
              if (found.error() != ErrorCode.NONE) {
                return () -> {};
              }
              workload.onTouched(broker);
              long end = found.offset() >= 0 ? found.offset() : stableEnd;
              List<Entry> skipped =
                  history.last(broker).stream()
                      .flatMap(it -> it.backTo(history.start()))
                      .filter(it -> it.end() <= end && !it.batch.isControl())
                      .filter(it -> it.batch.maxTimestamp() >= timestampMs)
                      .toList();
              require(
                  skipped.isEmpty() && (found.offset() < 0 || found.timestamp() >= timestampMs),
                  "a search by time finds the first record",
                  broker,
                  query,
                  found,
                  skipped);
              return () -> seek(end);
            });
  }
}
