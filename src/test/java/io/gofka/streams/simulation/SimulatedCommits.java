package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;

import io.gofka.client.GofkaException;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.Violation;
import io.gofka.streams.access.Commits;
import io.gofka.streams.task.InputOffset;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The transactional producer of one process. Each step is a request that may fail by itself. */
final class SimulatedCommits implements Commits {
  private static final int NO_EPOCH = -1;
  private static final int RECORDS_PER_REQUEST = 8;
  private static final long RETRY_MICROS = 100 * MILLIS;

  private final SimulatedProcess process;
  private final SimulatedCluster cluster;
  private final TransactionalId id;
  private final SimulatedMember member;
  private int producerEpoch = NO_EPOCH;
  private boolean isBusy;

  SimulatedCommits(
      SimulatedProcess process, SimulatedCluster cluster, String id, SimulatedMember member) {
    this.process = process;
    this.cluster = cluster;
    this.id = cluster.transactionalId(id);
    this.member = member;
  }

  @Override
  public Future<Void> initialize() {
    return alone(
        () ->
            process
                .ask(
                    SimulatedProcess.Peer.TRANSACTIONS,
                    () -> {
                      Future<Integer> epoch = id.initialize(process);
                      process.onEffect("initializes its producer");
                      return epoch;
                    })
                .onSuccess(epoch -> producerEpoch = epoch)
                .mapEmpty());
  }

  @Override
  public Future<Map<TopicPartition, Long>> commit(
      List<EncodedRecord> records, Map<TopicPartition, InputOffset> offsets) {
    if (producerEpoch == NO_EPOCH) {
      throw new Violation("a producer is initialized at first and after a failure", "" + process);
    }
    Attempt attempt = new Attempt(records, offsets);
    long delayMicros = cluster.transactionDelayMicros;
    return alone(
        () ->
            delayMicros == 0
                ? attempt.run()
                : Future.<Void>future(over -> process.after(delayMicros, over::complete))
                    .compose(over -> attempt.run()));
  }

  private <T> Future<T> alone(Supplier<Future<T>> action) {
    if (isBusy) {
      throw new Violation("one transaction at a time", process.toString());
    }
    isBusy = true;
    return action
        .get()
        .andThen(
            outcome -> {
              isBusy = false;
              if (outcome.failed()) {
                process.trace("has a transaction that fails: " + outcome.cause().getMessage());
                producerEpoch = NO_EPOCH;
              }
            });
  }

  private final class Attempt {
    private final int epoch = producerEpoch;
    private final Map<TopicPartition, List<EncodedRecord>> records = new TreeMap<>();
    private final Map<TopicPartition, Long> lastOffsets = new TreeMap<>();
    private final Map<TopicPartition, InputOffset> offsets;
    private final BooleanSupplier isStillOwner;
    private Transaction transaction;

    Attempt(List<EncodedRecord> all, Map<TopicPartition, InputOffset> offsets) {
      for (EncodedRecord record : all) {
        records
            .computeIfAbsent(cluster.logOf(record).partition(), any -> new ArrayList<>())
            .add(record);
      }
      this.offsets = new TreeMap<>(offsets);
      this.isStillOwner = member.keeps(this.offsets.keySet());
    }

    Future<Map<TopicPartition, Long>> run() {
      return process
          .write(SimulatedProcess.Peer.TRANSACTIONS, () -> id.begin(process, epoch))
          .compose(
              begun -> {
                transaction = begun;
                return Future.all(records.keySet().stream().map(each -> send(each, 0)).toList());
              })
          .compose(acknowledged -> offsets.isEmpty() ? Future.succeededFuture() : addOffsets())
          .compose(added -> process.write(SimulatedProcess.Peer.TRANSACTIONS, this::end))
          .map(lastOffsets);
    }

    private Future<Void> send(TopicPartition partition, int from) {
      List<EncodedRecord> all = records.get(partition);
      int to = Math.min(all.size(), from + RECORDS_PER_REQUEST);
      SimulatedLog log = cluster.log(partition);
      return process
          .write(
              SimulatedProcess.Peer.LOGS,
              () ->
                  log.leader()
                      .compose(up -> id.admit(process, epoch))
                      .onSuccess(admitted -> append(log, all.subList(from, to))))
          .compose(written -> to == all.size() ? Future.succeededFuture() : send(partition, to));
    }

    private void append(SimulatedLog log, List<EncodedRecord> piece) {
      piece.forEach(record -> lastOffsets.put(log.partition(), transaction.append(log, record)));
      process.onEffect("appends to " + log.partition() + "@" + lastOffsets.get(log.partition()));
    }

    /** Waits through a round of the group, for as long as the member keeps the partitions. */
    private Future<Void> addOffsets() {
      if (!isStillOwner.getAsBoolean()) {
        return Future.failedFuture(
            new GofkaException.Unavailable(
                "a partition has moved", ErrorCode.ILLEGAL_GENERATION.toString(), false));
      }
      SimulatedGroup.Identity committer = member.identity();
      return process
          .write(
              SimulatedProcess.Peer.GROUP,
              () -> id.admit(process, epoch).map(admitted -> tryToAdd(committer)))
          .compose(
              isAdded ->
                  isAdded
                      ? Future.succeededFuture()
                      : Future.<Void>future(again -> process.after(RETRY_MICROS, again::complete))
                          .compose(again -> addOffsets()));
    }

    private boolean tryToAdd(SimulatedGroup.Identity committer) {
      if (!cluster.group().isCurrent(committer)) {
        return false;
      }
      transaction.add(offsets);
      process.onEffect("adds offsets");
      if (cluster.world().tracing()) {
        process.trace("  " + offsets);
      }
      return true;
    }

    private Future<Void> end() {
      return id.admit(process, epoch)
          .onSuccess(
              admitted -> {
                transaction.decide(Transaction.State.COMMITTED);
                process.onEffect("commits");
              });
    }
  }
}
