package io.gofka.chaos.traffic;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.TopicPartition;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Reads the topics that the producers of this node write to, without a group, and tells the checker
 * of each record.
 */
final class CheckShell {
  private static final Logger LOG = Loggers.of(CheckShell.class);

  /** Records that were acknowledged before this time should have been read. */
  private static final long LATE_MS = 2_000;

  private static final Map<String, Object> SETTINGS =
      Map.of(
          "client.id", "checker", "fetch.max.bytes", 4 << 20, "max.partition.fetch.bytes", 1 << 20);

  /** A topic that is read; its id tells whether it was deleted and made again. */
  private record Reading(UUID topicId, Cancellable subscription) {}

  private final Function<Map<String, ?>, Gofka> connect;
  private final Checker checker;
  private final Map<String, Reading> readings = new HashMap<>();
  private Optional<Gofka> client = Optional.empty();
  private boolean asking;

  /**
   * @param connect makes a client with the given settings
   */
  CheckShell(Function<Map<String, ?>, Gofka> connect, Checker checker) {
    this.connect = connect;
    this.checker = checker;
  }

  /**
   * Call it every second.
   *
   * @param written topics that producers write to
   * @param topics the ids of all topics by their names
   */
  void tick(Set<String> written, Function<String, Optional<UUID>> topics) {
    Set<String> wanted = new HashSet<>(written);
    wanted.addAll(checker.topics());
    for (String topic : Set.copyOf(readings.keySet())) {
      boolean same = topics.apply(topic).filter(readings.get(topic).topicId::equals).isPresent();
      if (!same) {
        checker.onTopicGone(topic);
      }
      if (!same || !wanted.contains(topic)) {
        readings.remove(topic).subscription.cancel();
      }
    }
    for (String topic : wanted) {
      if (!readings.containsKey(topic)) {
        topics.apply(topic).ifPresent(id -> read(topic, id));
      }
    }
    askForLate();
  }

  private Gofka client() {
    if (client.isEmpty()) {
      client = Optional.of(connect.apply(SETTINGS));
    }
    return client.get();
  }

  /** Also after a failure: the checker doesn't mind what comes again. */
  private void read(String topic, UUID id) {
    Instant from = Instant.ofEpochMilli(checker.readFromMs(topic, Clock.SYSTEM.timestampMs()));
    checker.onReadingBegins(topic);
    Cancellable subscription =
        client()
            .read(Topic.of(topic, Codec.bytes(), Codec.bytes()), Position.at(from))
            .subscribe()
            .with(
                this::onRecord,
                failure -> {
                  LOG.info("Reading {} begins again: {}", topic, failure.getMessage());
                  readings.remove(topic);
                });
    readings.put(topic, new Reading(id, subscription));
  }

  private void onRecord(KafkaRecord<byte[], byte[]> record) {
    TopicPartition partition = new TopicPartition(record.topic(), record.partition());
    Optional<String> run = record.header(ProducerShell.RUN);
    Optional<Long> number = record.header(ProducerShell.NUMBER).flatMap(CheckShell::number);
    if (run.isPresent() && number.isPresent()) {
      checker.onRead(run.get(), number.get(), partition, record.offset());
    } else {
      checker.onOther(partition, record.offset());
    }
  }

  private static Optional<Long> number(String text) {
    try {
      return Optional.of(Long.valueOf(text));
    } catch (NumberFormatException other) {
      return Optional.empty();
    }
  }

  private void askForLate() {
    long nowMs = Clock.SYSTEM.nowMs();
    Map<TopicPartition, Long> late = checker.late(nowMs - LATE_MS);
    checker
        .quiet()
        .forEach(
            (partition, nextOffset) -> {
              if (readings.containsKey(partition.topic())) {
                late.put(partition, nextOffset);
              }
            });
    if (asking || late.isEmpty()) {
      return;
    }
    asking = true;
    Set<String> topics =
        late.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
    Uni.join()
        .all(topics.stream().map(topic -> ask(topic, late, nowMs)).toList())
        .andCollectFailures()
        .onTermination()
        .invoke(() -> asking = false)
        .subscribe()
        .with(done -> {}, failure -> LOG.debug("The ranges of partitions are unknown", failure));
  }

  private Uni<Void> ask(String topic, Map<TopicPartition, Long> late, long askedMs) {
    var admin = client().admin();
    return admin
        .offsets(topic, Position.latest())
        .flatMap(
            ends ->
                admin
                    .offsets(topic, Position.earliest())
                    .invoke(
                        starts ->
                            late.forEach(
                                (partition, nextOffset) -> {
                                  Long start = starts.get(partition.partition());
                                  Long end = ends.get(partition.partition());
                                  if (partition.topic().equals(topic)
                                      && start != null
                                      && end != null) {
                                    checker.onRange(partition, nextOffset, start, end, askedMs);
                                  }
                                })))
        .replaceWithVoid();
  }

  Future<Void> close() {
    client.ifPresent(Gofka::close);
    return client
        .map(closing -> Gofka.toFuture(closing.closed()))
        .orElseGet(Future::succeededFuture);
  }
}
