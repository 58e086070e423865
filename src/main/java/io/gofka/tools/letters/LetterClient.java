package io.gofka.tools.letters;

import io.gofka.client.Codec;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Position;
import io.gofka.client.Setting;
import io.gofka.client.Topic;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.value.Place;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.InitProducerIdRequest;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The questions to the cluster. Confined to the client's event loop.
 *
 * @param limit of each wait
 */
record LetterClient(Gofka kafka, Duration limit) {
  private static final long DEFAULT_PRODUCER_EXPIRATION_MS = 86_400_000;

  Cluster cluster() {
    return ClientParts.of(kafka).cluster();
  }

  static Topic<byte[], byte[]> bytes(String topic) {
    return Topic.of(topic, Codec.bytes(), Codec.bytes());
  }

  /** Cancels the question when the time is over. */
  <T> Future<T> await(String topic, Uni<T> question) {
    Promise<T> answer = Promise.promise();
    Cancellable asked = question.subscribe().with(answer::tryComplete, answer::tryFail);
    Vertx vertx = cluster().loop().vertx();
    long timer =
        vertx.setTimer(
            limit.toMillis(),
            late -> {
              asked.cancel();
              answer.tryFail(
                  new GofkaException.Unavailable(
                      "no answer about the topic %s within %s s"
                          .formatted(topic, limit.toSeconds()),
                      null,
                      true));
            });
    return answer.future().andThen(done -> vertx.cancelTimer(timer));
  }

  /** Empty for a topic that doesn't exist. */
  Future<Optional<TopicLayout>> find(String topic) {
    return cluster()
        .refreshNow(topic)
        .map(Optional::of)
        .recover(
            cause ->
                cause instanceof ApiException refused
                        && refused.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                    ? Future.succeededFuture(Optional.empty())
                    : Future.failedFuture(Failures.toUser(cause)));
  }

  Future<Map<TopicPartition, Long>> offsets(
      String topic, Collection<Integer> partitions, Position position) {
    List<TopicPartition> named =
        partitions.stream().map(number -> new TopicPartition(topic, number)).toList();
    return await(topic, ClientParts.of(kafka).reader().offsets(named, Place.of(position)));
  }

  /** The letters of a batch that their topic still has. */
  Future<List<KafkaRecord<byte[], byte[]>>> read(String topic, LetterBatch batch) {
    return await(
        topic,
        kafka
            .read(
                bytes(topic),
                batch.letterPartition(),
                Position.offset(batch.firstOffset()),
                Position.offset(batch.endOffset()))
            .filter(record -> batch.has(Letter.of(record)))
            .select()
            .first(DeadLetters.MAX_LETTERS)
            .collect()
            .asList());
  }

  Future<Long> newProducerId() {
    var request =
        new InitProducerIdRequest().transactionalId(null).transactionTimeoutMs(Integer.MAX_VALUE);
    return calls()
        .repeat(
            ApiKey.INIT_PRODUCER_ID,
            () ->
                cluster()
                    .askOnce(Call.of(request))
                    .map(
                        answer -> {
                          AdminCalls.check(
                              answer.errorCode(), "no broker gives a producer id", null);
                          return answer.producerId();
                        }));
  }

  /**
   * How long a broker remembers a producer: the default, unless the user can read a shorter time.
   */
  Future<Long> producerExpirationMs(int brokerId) {
    return Gofka.toFuture(setting(ConfigResource.broker(brokerId), "producer.id.expiration.ms"))
        .map(
            value ->
                value
                    .map(Long::parseLong)
                    .filter(ms -> ms < DEFAULT_PRODUCER_EXPIRATION_MS)
                    .orElse(DEFAULT_PRODUCER_EXPIRATION_MS));
  }

  /** Empty if the user may not read the setting. */
  Future<Optional<String>> topicSetting(String topic, String name) {
    return await(topic, setting(ConfigResource.topic(topic), name));
  }

  private Uni<Optional<String>> setting(ConfigResource of, String name) {
    return kafka
        .admin()
        .settings(of)
        .onFailure(GofkaException.AccessDenied.class)
        .recoverWithItem(Map.of())
        .map(all -> Optional.ofNullable(all.get(name)).flatMap(Setting::value));
  }

  AdminCalls calls() {
    return ClientAdmin.of(kafka).parts().calls();
  }
}
