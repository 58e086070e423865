package io.gofka.simulation;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * One instance of a {@link TransactionalJob}. It treats errors as Kafka's Java producer does: it
 * repeats a request after a retriable error, aborts when records or offsets have failed, and ends
 * when it is fenced.
 *
 * <p>In version 1 it adds partitions itself, and asks for a new epoch after a failure. In version 2
 * the brokers add them, and each transaction has an epoch of its own.
 */
final class TransactionalProducer {
  private static final Set<ErrorCode> RETRIABLE =
      EnumSet.of(
          ErrorCode.NETWORK_EXCEPTION,
          ErrorCode.CONCURRENT_TRANSACTIONS,
          ErrorCode.UNSTABLE_OFFSET_COMMIT);

  static {
    RETRIABLE.addAll(DataClients.RETRIABLE);
    RETRIABLE.addAll(GroupClients.RETRIABLE);
  }

  private static final Set<ErrorCode> ABORTABLE =
      Set.of(ErrorCode.INVALID_PRODUCER_EPOCH, ErrorCode.TRANSACTION_ABORTABLE);

  /** That the delivery timeout of records or offsets is over after a failed attempt. */
  private static final double GIVE_UP_PROBABILITY = 0.15;

  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  private record Batch(Writer writer, ByteBuf bytes) {
    int partition() {
      return writer.partition;
    }
  }

  private record Writer(long producerId, int partition) {}

  /** The requests that are sent together have at most one batch for each partition. */
  private record Destination(SimulatedBroker leader, int placeInPartition) {}

  private final TransactionalJob job;
  private final TransactionWorkload workload;
  private final World world;
  private final boolean version2;
  private final TransactionRequests requests;
  private final Map<Integer, Integer> sequences = new HashMap<>();
  private final Map<Integer, Integer> leaderEpochs = new HashMap<>();

  /**
   * The first batch to a log is sent alone, because these requests overtake each other, unlike
   * those of one connection. {@link DataProducer.Kind#SHORT_LIVED} sends several.
   */
  private final Set<Writer> knownIn = new HashSet<>();

  private Optional<ProducerIdAndEpoch> identity = Optional.empty();
  private Optional<ClientTransaction> latest = Optional.empty();
  private long position;
  private long pausedUntil;
  private boolean killed;

  TransactionalProducer(TransactionalJob job, boolean version2) {
    this.job = job;
    this.workload = job.workload();
    this.world = workload.cluster().world();
    this.version2 = version2;
    this.requests = new TransactionRequests(job, version2);
  }

  void start() {
    continueAfter(init());
  }

  void pause(long micros) {
    pausedUntil = world.nowMicros() + micros;
  }

  void kill() {
    killed = true;
  }

  // ---- transactions

  private Future<?> init() {
    return retried(() -> requests.init(identity), 0)
        .map(given -> use(given, "InitProducerId"))
        .compose(done -> rewind());
  }

  private Future<?> rewind() {
    return retried(requests::fetchOffset, 0).map(offset -> position = offset);
  }

  private Void use(ProducerIdAndEpoch given, String request) {
    workload.transactions().onGiven(this, given, request);
    // The history doesn't follow logs that may lose committed batches.
    if (!workload.isLossy()) {
      workload.transactions().requireStored(job.id(), given);
    }
    if (!identity.equals(Optional.of(given))) {
      sequences.clear();
    }
    identity = Optional.of(given);
    return null;
  }

  private void continueAfter(Future<?> work) {
    work.compose(done -> think())
        .onComplete(
            done -> continueAfter(requests.hasUnfinished() ? think() : transact()),
            cause -> {
              requireCause(cause);
              job.onFenced(this);
            });
  }

  private Future<?> transact() {
    ProducerIdAndEpoch producer = identity.orElseThrow();
    latest
        .filter(last -> last.producer().equals(producer))
        .ifPresent(ClientTransaction::onFollowed);
    ClientTransaction transaction =
        workload.transactions().begin(job, producer, version2, position, world.between(2, 7));
    latest = Optional.of(transaction);
    boolean commits = workload.isCalm() || world.chance(0.8);
    return write(transaction, batches(transaction))
        .compose(done -> think())
        .compose(done -> add(producer, TopicImage.CONSUMER_OFFSETS, List.of(0)))
        .compose(done -> retried(() -> requests.commitOffset(transaction), giveUpProbability()))
        .compose(
            done -> commits ? commit(transaction) : end(transaction, EndTxnMarker.Type.ABORT),
            cause -> abortAfter(transaction, cause));
  }

  private Future<Void> commit(ClientTransaction transaction) {
    return end(transaction, EndTxnMarker.Type.COMMIT)
        .onSuccess(
            done -> {
              position = transaction.inputEnd();
              job.onCommitted();
            });
  }

  private Future<Void> abortAfter(ClientTransaction transaction, Throwable cause) {
    if (!RETRIABLE.contains(errorOf(cause))) {
      requireCause(cause);
      if (!ABORTABLE.contains(errorOf(cause))) {
        return Future.failedFuture(cause);
      }
    }
    return end(transaction, EndTxnMarker.Type.ABORT)
        .compose(done -> think())
        .compose(done -> (version2 ? rewind() : init()).mapEmpty());
  }

  private Future<Void> end(ClientTransaction transaction, EndTxnMarker.Type outcome) {
    transaction.onRequested(outcome);
    return retried(() -> requests.end(transaction, outcome), 0)
        .map(
            next -> {
              transaction.onConfirmed();
              return version2 ? use(next, "EndTxn") : null;
            });
  }

  private Future<Void> add(ProducerIdAndEpoch producer, String topic, List<Integer> partitions) {
    return version2
        ? Future.succeededFuture()
        : retried(() -> requests.add(producer, topic, partitions), 0);
  }

  // ---- records

  /** Each record's value is the number of the transaction and the input. */
  private List<Batch> batches(ClientTransaction transaction) {
    List<Batch> batches = new ArrayList<>();
    ProducerIdAndEpoch producer = transaction.producer();
    for (long input = transaction.inputStart(); input < transaction.inputEnd(); ) {
      int partition = (int) world.between(0, TransactionWorkload.OUTPUT_PARTITIONS - 1);
      int count = (int) Math.min(world.between(1, 2), transaction.inputEnd() - input);
      int sequence = sequences.merge(partition, count, Integer::sum) - count;
      RecordBatchBuilder builder =
          new RecordBatchBuilder(HEAP)
              .producer(producer.producerId(), producer.epoch(), sequence)
              .transactional();
      for (int i = 0; i < count; i++) {
        byte[] value = (transaction.number() + " " + input++).getBytes(StandardCharsets.UTF_8);
        builder.add(workload.dataClients().machine().timestampMs(), null, value);
      }
      batches.add(new Batch(new Writer(producer.producerId(), partition), builder.build()));
    }
    return batches;
  }

  private Future<Void> write(ClientTransaction transaction, List<Batch> unacknowledged) {
    List<Integer> partitions = unacknowledged.stream().map(Batch::partition).distinct().toList();
    return add(transaction.producer(), TransactionWorkload.OUTPUT, partitions)
        .compose(added -> retried(() -> sendAll(unacknowledged), giveUpProbability()));
  }

  /** Sends batches until all are acknowledged or one has failed. */
  private Future<Void> sendAll(List<Batch> unacknowledged) {
    Map<Destination, SortedMap<Integer, Batch>> destinations = new LinkedHashMap<>();
    Map<Integer, Integer> places = new HashMap<>();
    List<ErrorCode> errors = new ArrayList<>();
    for (Batch batch : unacknowledged) {
      int place = places.merge(batch.partition(), 1, Integer::sum) - 1;
      if (place == 0 || knownIn.contains(batch.writer)) {
        leaderOf(batch.partition())
            .ifPresentOrElse(
                leader ->
                    destinations
                        .computeIfAbsent(new Destination(leader, place), any -> new TreeMap<>())
                        .put(batch.partition(), batch),
                () -> errors.add(ErrorCode.NOT_LEADER_OR_FOLLOWER));
      }
    }
    List<Future<?>> sent = new ArrayList<>();
    destinations.forEach((to, batches) -> sent.add(send(to, batches, unacknowledged, errors)));
    return Future.join(sent)
        .compose(
            done -> {
              if (errors.isEmpty()) {
                return unacknowledged.isEmpty()
                    ? Future.succeededFuture()
                    : sendAll(unacknowledged);
              }
              ErrorCode worst =
                  errors.stream()
                      .filter(e -> !RETRIABLE.contains(e))
                      .findFirst()
                      .orElse(errors.get(0));
              return Future.failedFuture(new ApiException(worst, "records have failed: " + errors));
            });
  }

  /** Like Kafka's clients, it ignores metadata with an older leader epoch than it knows. */
  private Optional<SimulatedBroker> leaderOf(int partition) {
    return workload
        .dataClients()
        .ask(TransactionWorkload.OUTPUT, partition)
        .filter(
            state ->
                state.leaderEpoch()
                    == leaderEpochs.merge(partition, state.leaderEpoch(), Math::max))
        .flatMap(state -> workload.broker(state.leader()));
  }

  private Future<?> send(
      Destination to,
      SortedMap<Integer, Batch> batches,
      List<Batch> unacknowledged,
      List<ErrorCode> errors) {
    SortedMap<Integer, ByteBuf> bytes = new TreeMap<>();
    batches.forEach((partition, batch) -> bytes.put(partition, batch.bytes));
    return requests
        .produce(to.leader, bytes)
        .onSuccess(
            results -> {
              int i = 0;
              for (Batch batch : batches.values()) {
                ErrorCode error = results.get(i++);
                if (error == ErrorCode.NONE || error == ErrorCode.DUPLICATE_SEQUENCE_NUMBER) {
                  unacknowledged.remove(batch);
                  knownIn.add(batch.writer);
                } else if (error != ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER
                    || to.placeInPartition == 0) {
                  errors.add(error);
                }
              }
            })
        .otherwise(
            cause -> {
              errors.add(errorOf(cause));
              return List.of();
            });
  }

  // ---- errors and time

  private double giveUpProbability() {
    return workload.isCalm() ? 0 : GIVE_UP_PROBABILITY;
  }

  private <R> Future<R> retried(Supplier<Future<R>> attempt, double giveUpProbability) {
    Promise<R> result = Promise.promise();
    if (world.chance(giveUpProbability / 2)) {
      // The delivery timeout may also end while a request is on its way.
      after(
          world.about(3 * World.MILLIS),
          () -> result.tryFail(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "not delivered")));
    }
    attempt(attempt, giveUpProbability, 0, result);
    return result.future();
  }

  private <R> void attempt(
      Supplier<Future<R>> attempt, double giveUpProbability, int failures, Promise<R> result) {
    long pauseMicros = Math.min(World.MILLIS << (2 * Math.min(failures, 5)), gapMicros());
    after(
        world.about(pauseMicros),
        () ->
            attempt
                .get()
                .onComplete(
                    result::tryComplete,
                    cause -> {
                      if (RETRIABLE.contains(errorOf(cause))
                          && !result.future().isComplete()
                          && !world.chance(giveUpProbability)) {
                        attempt(attempt, giveUpProbability, failures + 1, result);
                      } else {
                        result.tryFail(cause);
                      }
                    }));
  }

  private static ErrorCode errorOf(Throwable cause) {
    if (cause instanceof ApiException refused) {
      return refused.errorCode();
    }
    throw new Violation("requests fail with error codes", cause.toString(), cause);
  }

  /** A final error needs a reason: the producer's epoch is over, or its id has expired. */
  private void requireCause(Throwable cause) {
    ErrorCode error = errorOf(cause);
    boolean replaced =
        identity.isPresent() && !workload.transactions().isCurrent(job.id(), identity.get());
    boolean justified =
        switch (error) {
          case PRODUCER_FENCED, INVALID_PRODUCER_EPOCH, INVALID_PRODUCER_ID_MAPPING -> replaced;
          case TRANSACTION_ABORTABLE, INVALID_TXN_STATE -> job.allowsLateEnds();
          default -> false;
        };
    // A log that has lost its end may have lost the epoch or the transaction of any producer.
    if (!justified && !workload.isLossy()) {
      throw new Violation(
          "producers fail only when they are fenced",
          "%s %s gets %s (%s); stored is %s"
              .formatted(
                  job.id(),
                  identity,
                  error,
                  cause.getMessage(),
                  workload.transactions().stored(job.id())));
    }
  }

  private long gapMicros() {
    return workload.dataClients().gapMicros() / 2;
  }

  private Future<Void> think() {
    Promise<Void> done = Promise.promise();
    after(world.about(world.chance(0.5) ? World.MILLIS : 2 * gapMicros()), done::complete);
    return done.future();
  }

  private void after(long micros, Runnable action) {
    world.after(
        micros,
        () -> {
          if (world.nowMicros() < pausedUntil) {
            after(pausedUntil - world.nowMicros(), action);
          } else if (!killed) {
            action.run();
          }
        });
  }
}
