package io.gofka.tools.letters;

import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.tools.letters.LetterReport.Outcome;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Writes one batch as the first batch of its producer id. The client's producer can't do that: it
 * chooses ids and the limits of batches itself. Confined to the client's event loop.
 */
final class BatchWrite {
  private static final int LAST_VERSION_WITH_TOPIC_NAMES = 12;

  private static final Set<ErrorCode> OF_RECORDS =
      Set.of(
          ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.RECORD_LIST_TOO_LARGE, ErrorCode.INVALID_RECORD);

  /** Any other error, even NOT_LEADER_OR_FOLLOWER, can come after the append. */
  private static final Set<ErrorCode> BEFORE_APPEND =
      Set.of(
          ErrorCode.TOPIC_AUTHORIZATION_FAILED,
          ErrorCode.INVALID_TOPIC_EXCEPTION,
          ErrorCode.INVALID_TIMESTAMP,
          ErrorCode.POLICY_VIOLATION,
          ErrorCode.NOT_ENOUGH_REPLICAS);

  /** Why a batch isn't confirmed. */
  enum Cause {
    NONE,
    /** The partition may take other records. */
    RECORDS,
    /** The topic takes no records from this user. */
    TOPIC,
    OUTAGE
  }

  record Answer(Outcome outcome, String why, Cause cause) {
    static final Answer WRITTEN = new Answer(Outcome.SENT, "", Cause.NONE);

    boolean blamesRecords() {
      return cause == Cause.RECORDS;
    }
  }

  private final LetterClient client;
  private final LetterBatch batch;
  private final List<KafkaRecord<byte[], byte[]>> letters;
  private int requestsInDoubt;
  private boolean isOver;

  BatchWrite(LetterClient client, LetterBatch batch, List<KafkaRecord<byte[], byte[]>> letters) {
    this.client = client;
    this.batch = batch;
    this.letters = letters;
  }

  /**
   * Doesn't fail. Retries for half of the time, so that the last attempt can still name its error.
   */
  Future<Answer> run() {
    Cluster cluster = client.cluster();
    String topic = batch.destination().topic();
    long lastAttemptMs = Clock.SYSTEM.nowMs() + client.limit().toMillis() / 2;
    Supplier<Future<Void>> attempt =
        () ->
            cluster
                .topic(topic)
                .compose(this::send)
                .recover(
                    cause ->
                        cluster.refreshNow(topic).transform(known -> Future.failedFuture(cause)));
    return client
        .await(
            topic,
            cluster
                .loop()
                .uniWithCause(
                    () ->
                        client
                            .calls()
                            .repeatWhile(
                                ApiKey.PRODUCE,
                                attempt,
                                () -> Clock.SYSTEM.nowMs() < lastAttemptMs)))
        .map(Answer.WRITTEN)
        .otherwise(this::onFailed);
  }

  private Answer onFailed(Throwable cause) {
    isOver = true;
    String why = String.valueOf(cause.getMessage());
    if (requestsInDoubt > 0) {
      return new Answer(Outcome.UNKNOWN, why, Cause.OUTAGE);
    }
    if (isAmong(OF_RECORDS, Failures.original(cause))) {
      return new Answer(Outcome.FAILED, why, Cause.RECORDS);
    }
    return new Answer(
        Outcome.FAILED,
        why,
        cause instanceof GofkaException.Unavailable ? Cause.OUTAGE : Cause.TOPIC);
  }

  private Future<Void> send(TopicLayout topic) {
    TopicPartition destination = batch.destination();
    Optional<PartitionLayout> partition =
        topic.partitions().stream()
            .filter(each -> each.partition().equals(destination) && each.hasLeader())
            .findFirst();
    // A batch that was reported as not written must never be sent later.
    if (partition.isEmpty() || isOver) {
      throw new ApiException(ErrorCode.LEADER_NOT_AVAILABLE, destination + " has no leader");
    }
    requestsInDoubt++;
    return client
        .calls()
        .send(partition.get().leaderId(), Call.of(request()).upTo(LAST_VERSION_WITH_TOPIC_NAMES))
        .<Void>map(
            response -> {
              var answer =
                  AdminCalls.single(AdminCalls.single(response.responses()).partitionResponses());
              AdminCalls.check(answer.errorCode(), destination + " answers", answer.errorMessage());
              return null;
            })
        .andThen(done -> requestsInDoubt -= isCertain(done.cause()) ? 1 : 0);
  }

  private static boolean isCertain(Throwable cause) {
    return isAmong(OF_RECORDS, cause)
        || isAmong(BEFORE_APPEND, cause)
        || (cause instanceof ClientException failure
            && failure.kind() == ClientException.Kind.UNREACHABLE);
  }

  private static boolean isAmong(Set<ErrorCode> errors, Throwable cause) {
    return cause instanceof ApiException refused && errors.contains(refused.errorCode());
  }

  private ProduceRequest request() {
    var records =
        new RecordBatchBuilder(new UnpooledByteBufAllocator(false, true))
            .producer(batch.producerId(), (short) 0, 0);
    for (KafkaRecord<byte[], byte[]> letter : letters) {
      byte[][] headers =
          LetterOrigin.ownHeaders(letter.headers()).stream()
              .flatMap(
                  header ->
                      Stream.of(header.name().getBytes(StandardCharsets.UTF_8), header.value()))
              .toArray(byte[][]::new);
      records.add(Clock.SYSTEM.timestampMs(), letter.key(), letter.value(), headers);
    }
    var partition =
        new ProduceRequest.PartitionProduceData()
            .index(batch.destination().partition())
            .records(Payload.of(records.build()));
    var topic =
        new ProduceRequest.TopicProduceData()
            .name(batch.destination().topic())
            .partitionData(List.of(partition));
    return new ProduceRequest()
        .acks((short) -1)
        .timeoutMs(client.cluster().settings().requestTimeoutMs())
        .topicData(List.of(topic));
  }
}
