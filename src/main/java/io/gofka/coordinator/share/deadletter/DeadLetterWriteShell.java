package io.gofka.coordinator.share.deadletter;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.deadletter.DeadLetterBatch.Built;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadResult;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.BrokerBus;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.TopicConfigs;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;

/** The steps of writing dead letters: reading the records, and appending wherever the leader is. */
final class DeadLetterWriteShell {
  private static final Logger LOG = Loggers.of(DeadLetterWriteShell.class);
  private static final int READ_BYTES = 1 << 20;

  /** Fits into a message between nodes. */
  private static final int MAX_BATCH_BYTES = 16 << 20;

  private static final int APPEND_TIMEOUT_MS = 10_000;
  private static final short ACKS_ALL = -1;

  /** The reads don't wait, so nobody has to name them; fetches use positive ids. */
  private static final AtomicLong READ_IDS = new AtomicLong(Long.MIN_VALUE);

  private final Vertx vertx;
  private final Bus bus;
  private final BrokerBus brokers;
  private final LogShards shards;
  private final Clock clock;

  DeadLetterWriteShell(Vertx vertx, Bus bus, int brokerId, LogShards shards, Clock clock) {
    this.vertx = vertx;
    this.bus = bus;
    this.brokers = new BrokerBus(bus, brokerId);
    this.shards = shards;
    this.clock = clock;
  }

  /** Completes with the offset below which the dead letters are committed. */
  Future<Long> write(
      WriteDeadLetters request, String name, ClusterImage image, BrokerConfig config) {
    TopicImage topic = DeadLetterTopics.usable(name, image, config);
    int index = request.source().partition() % topic.partitions().size();
    PartitionImage target = topic.partitions().get(index);
    if (!target.hasLeader()) {
      throw new ApiException(
          ErrorCode.LEADER_NOT_AVAILABLE, topic.partition(index) + " has no leader");
    }
    int maxBytes =
        DeadLetterTopics.config(topic.name(), image, config).get(TopicConfigs.MAX_MESSAGE_BYTES);
    Function<ByteBuf, Future<Void>> send =
        bytes -> send(new AppendDeadLetters(target.leader(), topic.partition(index), bytes));
    return build(request, Math.min(maxBytes, MAX_BATCH_BYTES))
        .compose(built -> write(request, built, send));
  }

  private Future<Long> write(
      WriteDeadLetters request, Built built, Function<ByteBuf, Future<Void>> send) {
    int size = built.bytes().readableBytes();
    return send.apply(built.bytes())
        .onSuccess(done -> warnOfMissingCopies(request, built))
        .map(built.endOffset())
        .recover(
            cause ->
                isTooLarge(cause)
                    ? build(request, size - 1)
                        .compose(
                            less ->
                                less.bytes().readableBytes() < size
                                    ? write(request, less, send)
                                    : Future.failedFuture(cause))
                    : Future.failedFuture(cause));
  }

  /**
   * The topic's compression can enlarge a batch beyond its limit, and its segments can be smaller
   * than that. The same batch would be refused for ever.
   */
  private static boolean isTooLarge(Throwable cause) {
    return cause instanceof ApiException refused
        && (refused.errorCode() == ErrorCode.MESSAGE_TOO_LARGE
            || refused.errorCode() == ErrorCode.RECORD_LIST_TOO_LARGE);
  }

  private Future<Built> build(WriteDeadLetters request, int maxBytes) {
    var batch = new DeadLetterBatch(request, maxBytes, clock.timestampMs());
    if (!request.copiesRecords()) {
      return Future.succeededFuture(batch.withoutRecords(Long.MAX_VALUE));
    }
    return read(request)
        .compose(
            read -> {
              if (read.records().size() > 0) {
                ByteBuf bytes = (ByteBuf) read.records().part();
                return vertx
                    .executeBlocking(() -> batch.from(bytes), false)
                    .andThen(done -> bytes.release());
              }
              if (request.firstOffset() < read.logStartOffset()) {
                return Future.succeededFuture(batch.withoutRecords(read.logStartOffset()));
              }
              throw new ApiException(
                  read.error() == ErrorCode.NONE ? ErrorCode.OFFSET_NOT_AVAILABLE : read.error(),
                  "offset %s of %s can't be read now"
                      .formatted(request.firstOffset(), request.source()));
            });
  }

  private Future<ReadResult> read(WriteDeadLetters request) {
    var from =
        new ReadRecords.PartitionRead(
            request.source(), request.firstOffset(), READ_BYTES, request.leaderEpoch(), -1);
    var read =
        new ReadRecords(
            READ_IDS.incrementAndGet(),
            List.of(from),
            0,
            READ_BYTES,
            ReadRecords.BUCKET_WAIT_MS,
            IsolationLevel.READ_UNCOMMITTED,
            ReadRecords.Form.BUFFER);
    return bus.request(LogAddresses.LOG_READ.at(shards.of(request.source())), read)
        .map(results -> results.get(0));
  }

  private Future<Void> send(AppendDeadLetters append) {
    return brokers.request(
        append.brokerId(), ShareAddresses.DEAD_LETTERS_APPEND, append, this::append);
  }

  /** As a client's records, so that the topic's limits, compression and timestamps apply. */
  Future<Void> append(AppendDeadLetters asked) {
    var request =
        new AppendRecords(
            List.of(new AppendRecords.PartitionAppend(asked.partition(), asked.batch())),
            AppendRecords.Origin.CLIENT,
            ACKS_ALL,
            APPEND_TIMEOUT_MS);
    return bus.request(LogAddresses.LOG_APPEND.at(shards.of(asked.partition())), request)
        .map(
            results -> {
              AppendResult result = results.get(0);
              if (result.error() != ErrorCode.NONE) {
                throw new ApiException(
                    result.error(),
                    "%s has not taken them: %s"
                        .formatted(
                            asked.partition(),
                            result.errorMessage().orElse(result.error().name())));
              }
              return null;
            });
  }

  private static void warnOfMissingCopies(WriteDeadLetters request, Built built) {
    if (built.notCopied() > 0) {
      LOG.warn(
          "{} dead letters of share group {} for {}, from offset {} on, have only headers: their"
              + " records are deleted, unreadable, or larger than the letters' max.message.bytes",
          built.notCopied(),
          request.groupId(),
          request.source(),
          request.firstOffset());
    }
  }
}
