package io.gofka.client.send;

import io.gofka.client.GofkaException;
import io.gofka.client.SentRecord;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.connection.UserContext;
import io.gofka.client.observe.Meters;
import io.gofka.client.observe.Metric;
import io.gofka.client.observe.Observation;
import io.gofka.client.observe.Observer;
import io.gofka.client.observe.Span;
import io.gofka.client.send.Effect.AddPartitions;
import io.gofka.client.send.Effect.AskProducerId;
import io.gofka.client.send.Effect.Failed;
import io.gofka.client.send.Effect.LookUp;
import io.gofka.client.send.Effect.Send;
import io.gofka.client.send.Effect.Stored;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.ProduceResponse;
import io.gofka.protocol.message.ProduceResponse.NodeEndpoint;
import io.gofka.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Runs {@link ProducerCore} on the client's event loop: brings it records and answers, sends its
 * requests, sets its timer.
 */
final class ProducerShell {
  private static final Logger LOG = Loggers.of(ProducerShell.class);
  private static final long NO_TIMER = -1;

  /** Sends that wait for room in the buffer may fill this part of the heap, an eighth. */
  private static final int WAITING_SHARE = 8;

  private final Cluster cluster;
  private final ClientLoop loop;
  private final SendSettings settings;
  private final NodeConnections connections;
  private final ProducerCore core;
  private final BatchWriter writer;
  private final ClusterQuestions questions;
  private final Outbox outbox;
  private final DraftRecords drafts;
  private final Subscribers subscribers;
  private final Meters gauges;
  private final Promise<Void> drained = Promise.promise();
  private volatile boolean isClosed;
  private final Queue<RoomRequest> waitingForRoom = new ArrayDeque<>();
  private final Consumer<Set<TopicPartition>> onNewPartitions;
  private Promise<Void> quiet = Promise.promise();
  // Counts up when a transaction begins or is discarded: records with another number come too late.
  private long transaction;
  private boolean working;
  private boolean moreWork;
  private long timer = NO_TIMER;
  private long timerMs = Long.MAX_VALUE;

  ProducerShell(Cluster cluster, SendSettings settings) {
    this(cluster, settings, withoutTransactions -> {});
  }

  /**
   * @param onNewPartitions gets the partitions that have to be added to the open transaction
   */
  ProducerShell(
      Cluster cluster, SendSettings settings, Consumer<Set<TopicPartition>> onNewPartitions) {
    this.onNewPartitions = onNewPartitions;
    this.cluster = cluster;
    this.loop = cluster.loop();
    this.settings = settings;
    this.connections = cluster.connections();
    this.core =
        new ProducerCore(
            settings,
            cluster.settings().maxInFlight(),
            cluster.settings().backoff(),
            new SplittableRandom());
    this.writer = new BatchWriter(loop);
    this.questions = new ClusterQuestions(cluster, core, this::work);
    this.outbox =
        new Outbox(
            settings.bufferBytes() + Runtime.getRuntime().maxMemory() / WAITING_SHARE,
            settings.lingerMs() > 0,
            () -> loop.context().runOnContext(v -> drain()));
    this.drafts = new DraftRecords(task -> loop.deliver(loop.context(), task), this::onFinished);
    this.subscribers = new Subscribers(loop);
    this.gauges = observer().meters().open(List.of());
    gauges.gauge(Metric.BUFFER_USED_BYTES, outbox::heldBytes);
    gauges.gauge(Metric.BUFFER_LIMIT_BYTES, settings::bufferBytes);
  }

  // ---- From any thread

  UserContext callersContext() {
    return loop.callersContext();
  }

  UserContext sendersContext() {
    return loop.sendersContext();
  }

  /** The context of those that don't care. */
  UserContext loopContext() {
    return loop.own();
  }

  Observer observer() {
    return loop.observer();
  }

  /**
   * Begins a send.
   *
   * @param caller the span at the subscription
   * @throws GofkaException when it can't be encoded
   * @throws IllegalStateException when the client is closed
   */
  @SuppressWarnings("ReferenceEquality") // NONE is a single object.
  <R extends QueuedRecord> R encode(
      RecordToSend<?, ?> record, Span caller, Function<EncodedRecord, R> queued) {
    if (isClosed) {
      throw closed();
    }
    Observation observation = observer().send(caller, record.topic(), record.headers());
    Span span = observation.span();
    try {
      var traced = span == Span.NONE ? record : record.withHeaders(span.writeTo(record.headers()));
      R encoded = queued.apply(traced.encodeOrDraft(Clock.SYSTEM.timestampMs()));
      encoded.observe(observation, caller);
      return encoded;
    } catch (RuntimeException failure) {
      observation.end(failure);
      throw failure;
    }
  }

  /** Takes a record, or refuses it at once: refusals in a queue could fill the heap, too. */
  void add(QueuedRecord record) {
    if (record.sizeInBytes() > settings.maxRequestBytes()) {
      refuse(record, tooLarge(record));
    } else if (!outbox.add(record)) {
      refuse(record, tooMany());
    }
  }

  private static void refuse(QueuedRecord record, Throwable cause) {
    record.observation().end(cause);
    record.refuse(cause);
    if (record.scope() != null) {
      record.scope().onFailure(cause);
      record.scope().onAnswered();
    }
  }

  private static GofkaException tooMany() {
    return new GofkaException.Unavailable(
        "too many sends wait for room in the buffer: use sendAll, or limit how many run at once",
        null,
        false);
  }

  private static GofkaException tooLarge(QueuedRecord record) {
    return new GofkaException.Refused(
        "a record for "
            + record.content().topic()
            + " has "
            + record.sizeInBytes()
            + " bytes, more than max.request.size",
        ErrorCode.MESSAGE_TOO_LARGE.toString());
  }

  /** Room in the buffer; negative when records wait for it. */
  long freeBytes() {
    return settings.bufferBytes() - outbox.heldBytes();
  }

  /** Whether the buffer is empty. */
  boolean isIdle() {
    return outbox.heldBytes() == 0;
  }

  /** Calls this on the event loop once there is so much room. */
  void whenRoom(long bytes, Runnable then) {
    loop.deliver( // Also while the client is being closed, unlike what users call.
        loop.context(),
        () -> {
          waitingForRoom.add(new RoomRequest(bytes, then));
          tellRoom();
        });
  }

  /** Calls this on a subscriber's context: at once if that is the caller's. */
  void deliver(UserContext context, Runnable task) {
    loop.deliver(context, task);
  }

  // ---- On the event loop

  private void drain() {
    long nowMs = nowMs();
    if (outbox.drainTo(record -> take(record, nowMs))) {
      wakeAt(nowMs + 1);
    }
    work();
  }

  private void take(QueuedRecord record, long nowMs) {
    if (drained.future().isComplete()) { // It came while the client was closed.
      onFailed(List.of(record), closed());
    } else if (isAborted(record)) {
      onFailed(List.of(record), aborted());
    } else if (!drafts.hold(record)) {
      core.add(record, nowMs);
    }
  }

  private boolean isAborted(QueuedRecord record) {
    return record.scope() != null && record.scope().transaction() != transaction;
  }

  private void onFinished(List<QueuedRecord> records) {
    long nowMs = nowMs();
    for (QueuedRecord record : records) {
      try {
        record.content().finished().map(CompletableFuture::join).ifPresent(record::setContent);
      } catch (CompletionException failed) {
        onFailed(List.of(record), failed.getCause());
        continue;
      }
      if (isAborted(record)) { // By the failure of one before it.
        onFailed(List.of(record), aborted());
      } else if (record.sizeInBytes() > settings.maxRequestBytes()) {
        onFailed(List.of(record), tooLarge(record));
      } else {
        core.add(record, nowMs);
      }
    }
    work();
  }

  /** Gives up all records; the function is told whether one may have been stored. */
  private void failAll(Function<Boolean, GofkaException> cause) {
    List<QueuedRecord> waiting = drafts.removeAll();
    if (!waiting.isEmpty()) {
      onFailed(waiting, cause.apply(false));
    }
    core.failAll(cause::apply);
    work();
  }

  private static IllegalStateException closed() {
    return new IllegalStateException("the client is closed");
  }

  private static GofkaException aborted() {
    return new GofkaException.Unavailable("the transaction is aborted", null, false);
  }

  /** Returns the number of the new transaction. */
  long beginTransaction(ProducerIdentity identity) {
    core.beginTransaction(identity);
    return ++transaction;
  }

  void onAdded(Set<TopicPartition> partitions) {
    core.onAdded(partitions);
    work();
  }

  /** Completes when no request is in flight any more. */
  Future<Void> discardTransaction() {
    transaction++;
    quiet = Promise.promise();
    Future<Void> discarded = quiet.future();
    failAll(unknown -> aborted());
    return discarded;
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }

  /** Does what the core wants. An effect that ends at once may call this again. */
  private void work() {
    moreWork = true;
    if (working) {
      return;
    }
    working = true;
    try {
      while (moreWork) {
        moreWork = false;
        performAll(core.next(nowMs()));
      }
    } finally {
      working = false;
    }
    wakeAt(core.nextMs());
    if (isClosed && core.isEmpty() && drafts.isEmpty()) {
      drained.tryComplete();
    }
    if (!quiet.future().isComplete() && core.isQuiet()) {
      quiet.complete();
    }
  }

  private void wakeAt(long dueMs) {
    if (dueMs >= timerMs) {
      return;
    }
    loop.vertx().cancelTimer(timer);
    timerMs = dueMs;
    timer =
        loop.vertx()
            .setTimer(
                Math.max(1, dueMs - nowMs()),
                due -> {
                  timerMs = Long.MAX_VALUE;
                  drain();
                });
  }

  /** Requests leave first, so that the nodes work while subscribers get their answers. */
  private void performAll(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof Send send) {
        send(send);
      }
    }
    effects.forEach(this::performUnlessSend);
  }

  private void performUnlessSend(Effect effect) {
    switch (effect) {
      case Stored stored -> onStored(stored);
      case Failed failed -> onFailed(failed.records(), failed.cause());
      case AddPartitions(Set<TopicPartition> partitions) -> onNewPartitions.accept(partitions);
      case LookUp lookUp -> questions.lookUp(lookUp);
      case AskProducerId _ -> questions.askProducerId();
      case Send _ -> {} // Sent before the other effects.
    }
  }

  private void send(Send send) {
    send.batches().stream()
        .filter(Batch::isRetried)
        .forEach(
            batch -> batch.records().get(0).observation().add(Metric.SEND_RETRIES, batch.count()));
    ProduceCall call =
        new ProduceCall(
            send.batches(),
            settings.compression(),
            cluster.settings().requestTimeoutMs() / 2,
            settings.leaderOnly(),
            core.identity());
    writer
        .prepare(call)
        .compose(ready -> connections.send(send.nodeId(), call.call()))
        .onComplete(
            result -> {
              call.releaseUnsent();
              long nowMs = nowMs();
              if (result.succeeded()) {
                onAnswer(send, call, result.result(), nowMs);
              } else {
                core.onRequestDone(send.nodeId(), 0, nowMs);
                send.batches().forEach(batch -> core.onNoAnswer(batch, result.cause(), nowMs));
              }
              work();
            });
  }

  private void onAnswer(Send send, ProduceCall call, ProduceResponse response, long nowMs) {
    core.onRequestDone(send.nodeId(), response.throttleTimeMs(), nowMs);
    response.nodeEndpoints().forEach(this::adoptNode);
    List<Batch> unanswered =
        call.answer(
            response,
            (batch, answer) -> {
              core.onAnswer(batch, answer, nowMs);
              adoptLeader(batch, answer, nowMs);
            });
    ClientException missing =
        new ClientException(
            ClientException.Kind.UNREADABLE, "the answer of node " + send.nodeId() + " lacks it");
    unanswered.forEach(batch -> core.onNoAnswer(batch, missing, nowMs));
  }

  private void adoptNode(NodeEndpoint node) {
    try {
      cluster.onNode(node.nodeId(), new HostPort(node.host(), node.port()));
    } catch (IllegalArgumentException unusable) {
      LOG.warn("Node {} is said to be at an impossible address", node.nodeId(), unusable);
    }
  }

  /** A node that doesn't lead the partition may say who does (KIP-951). */
  private void adoptLeader(Batch batch, PartitionProduceResponse answer, long nowMs) {
    var leader = answer.currentLeader();
    if (leader.leaderId() >= 0
        && cluster.onLeader(batch.queue().partition(), leader.leaderId(), leader.leaderEpoch())) {
      cluster.topic(batch.queue().topic().name()).onSuccess(layout -> core.onLayout(layout, nowMs));
    }
  }

  private void onFailed(List<QueuedRecord> records, Throwable cause) {
    // A failed send aborts its transaction, so nobody reads the record even if it was stored.
    Throwable told =
        core.identity().isPresent()
                && cause instanceof GofkaException.Unavailable failure
                && !failure.isInCodec()
            ? new GofkaException.Unavailable(
                failure.getMessage(), failure.code().orElse(null), false)
            : cause;
    records.forEach(record -> record.observation().end(told));
    release(QueuedRecord.heldBytes(records));
    subscribers.tell(
        records,
        (record, place) -> {
          if (record.scope() != null) {
            record.scope().onFailure(told);
          }
          record.fail(told);
        });
  }

  private void onStored(Stored stored) {
    List<QueuedRecord> records = stored.batch().records();
    String topic = stored.batch().queue().partition().topic();
    int partition = stored.batch().queue().partition().partition();
    for (int i = 0; i < records.size() && observer().isOn(); i++) {
      EncodedRecord content = records.get(i).content();
      long offset = stored.baseOffset() < 0 ? -1 : stored.baseOffset() + i;
      records.get(i).observation().onStored(content.key(), content.value(), partition, offset);
    }
    release(stored.batch().heldBytes());
    subscribers.tell(
        stored.batch(),
        (record, place) ->
            record.succeed(
                new SentRecord(
                    topic,
                    partition,
                    stored.baseOffset() < 0 ? -1 : stored.baseOffset() + place,
                    Instant.ofEpochMilli(
                        stored.logAppendTimeMs() < 0
                            ? record.content().timestampMs()
                            : stored.logAppendTimeMs()))));
  }

  private void release(long bytes) {
    outbox.release(bytes);
    tellRoom();
  }

  private void tellRoom() {
    while (!waitingForRoom.isEmpty() && waitingForRoom.peek().isGranted(this)) {
      waitingForRoom.remove().then.run();
    }
  }

  private record RoomRequest(long bytes, Runnable then) {
    boolean isGranted(ProducerShell shell) {
      return shell.freeBytes() >= bytes || shell.isIdle();
    }
  }

  /** Sends what is there, for so long at most. */
  Future<Void> close(long timeoutMs) {
    isClosed = true;
    core.flush();
    drain();
    long timeout =
        loop.vertx()
            .setTimer(
                Math.max(1, timeoutMs),
                late ->
                    failAll(
                        unknown ->
                            new GofkaException.Unavailable(
                                "the client was closed before the record was acknowledged",
                                null,
                                unknown)));
    return drained
        .future()
        .eventually(
            () -> {
              loop.vertx().cancelTimer(timeout);
              loop.vertx().cancelTimer(timer);
              gauges.close();
              return connections.close();
            });
  }
}
