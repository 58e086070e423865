package io.gofka.tools.letters;

import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewRecord;
import io.gofka.client.NewTopic;
import io.gofka.client.Position;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.Multi;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The topic that records which letters of one dead-letter topic were sent back. It is compacted,
 * and each entry has a key of its own, so only a tombstone removes an entry. Confined to the
 * client's event loop.
 */
final class Journal {
  static final String PREFIX = "__sent_back.";

  private static final String MIN_ISR = "min.insync.replicas";
  private static final int MAX_NAME_LENGTH = 249;
  private static final int MAX_TOMBSTONES = 1_000;

  private final LetterClient client;
  private final TopicLayout letters;
  private final String name;
  private final Set<String> obsoleteKeys = new HashSet<>();
  private boolean exists;
  private long endOffset;

  Journal(LetterClient client, TopicLayout letters) {
    this.client = client;
    this.letters = letters;
    String whole = PREFIX + letters.name();
    String hash = "-" + Integer.toHexString(whole.hashCode());
    this.name =
        whole.length() <= MAX_NAME_LENGTH
            ? whole
            : whole.substring(0, MAX_NAME_LENGTH - hash.length()) + hash;
  }

  Future<LetterHistory> read(Collection<Letter> of) {
    LetterHistory history = new LetterHistory(of);
    List<Integer> partitions =
        letters.partitions().stream()
            .filter(each -> each.hasLeader())
            .map(each -> each.partition().partition())
            .toList();
    return client
        .find(name)
        .compose(
            found -> {
              exists |= found.isPresent();
              return exists
                  ? client
                      .offsets(letters.name(), partitions, Position.earliest())
                      .otherwise(Map.of()) // Obsolete entries can wait.
                      .compose(starts -> readInto(history, starts))
                  : Future.succeededFuture();
            })
        .map(history)
        .recover(this::explained);
  }

  private Future<Void> readInto(LetterHistory history, Map<TopicPartition, Long> starts) {
    return client
        .offsets(name, List.of(0), Position.latest())
        .compose(
            ends -> {
              endOffset = ends.get(new TopicPartition(name, 0));
              return client.await(
                  name,
                  client
                      .kafka()
                      .read(
                          LetterClient.bytes(name),
                          0,
                          Position.earliest(),
                          Position.offset(endOffset))
                      .invoke(record -> onRecord(record, history, starts))
                      .onItem()
                      .ignoreAsUni());
            });
  }

  private void onRecord(
      KafkaRecord<byte[], byte[]> record, LetterHistory history, Map<TopicPartition, Long> starts) {
    String key = record.key() == null ? "" : new String(record.key(), StandardCharsets.UTF_8);
    if (record.value() == null) {
      obsoleteKeys.remove(key);
      return;
    }
    JournalEntry.decode(record.value())
        .ifPresent(
            entry -> {
              boolean isOfThisTopic = entry.topicId().equals(letters.id());
              if (isOfThisTopic) {
                history.onEntry(record.offset(), entry);
              }
              if (obsoleteKeys.size() < MAX_TOMBSTONES
                  && (!isOfThisTopic
                      || entry.batches().allMatch(batch -> isDeleted(batch, starts)))) {
                obsoleteKeys.add(key);
              }
            });
  }

  private boolean isDeleted(LetterBatch batch, Map<TopicPartition, Long> starts) {
    return batch.endOffset()
        <= starts.getOrDefault(new TopicPartition(letters.name(), batch.letterPartition()), 0L);
  }

  /**
   * Returns false if the claim doesn't count, because the journal has grown since {@link #read}.
   */
  Future<Boolean> claim(List<LetterBatch> batches) {
    return (exists ? requireCompacted() : create())
        .compose(
            usable ->
                append(
                    new JournalEntry(letters.id(), endOffset, batches, List.of(), List.of()),
                    Set.of()))
        .map(offset -> offset == endOffset)
        .recover(this::explained);
  }

  /** Stores the results of the last claim, and deletes obsolete entries. */
  Future<Void> finish(List<LetterBatch> written, List<LetterBatch> refused) {
    var entry = new JournalEntry(letters.id(), endOffset, List.of(), written, refused);
    return keysToDelete().compose(keys -> append(entry, keys)).mapEmpty();
  }

  /**
   * If the dead-letter topic was created again, the entries with another id are the newer entries.
   */
  private Future<Set<String>> keysToDelete() {
    return obsoleteKeys.isEmpty()
        ? Future.succeededFuture(Set.of())
        : client
            .cluster()
            .refreshNow(letters.name())
            .map(now -> now.id().equals(letters.id()) ? obsoleteKeys : Set.<String>of())
            .otherwise(Set.of());
  }

  /** A lost entry makes a duplicate, so the journal is at least as durable as the letters. */
  private Future<Void> create() {
    NewTopic topic =
        NewTopic.of(name, 1)
            .replicas(letters.partitions().get(0).replicas().size())
            .compacted()
            .setting("unclean.leader.election.enable", "false");
    return client
        .topicSetting(letters.name(), MIN_ISR)
        .map(minIsr -> minIsr.map(value -> topic.setting(MIN_ISR, value)).orElse(topic))
        .compose(wanted -> client.await(name, client.kafka().admin().ensureTopic(wanted)))
        .onSuccess(created -> exists = true);
  }

  /** An operator, or a client that has asked for the name, may have created the journal. */
  private Future<Void> requireCompacted() {
    return client
        .topicSetting(name, "cleanup.policy")
        .map(
            policy -> {
              if (policy.orElse("").contains("delete")) {
                throw new GofkaException.Refused(
                    "the topic %s has cleanup.policy=%s, so it would forget which letters were sent back; set cleanup.policy=compact"
                        .formatted(name, policy.orElseThrow()),
                    null);
              }
              return null;
            });
  }

  /** Returns the entry's offset. */
  private Future<Long> append(JournalEntry entry, Set<String> deletedKeys) {
    List<NewRecord> records = new ArrayList<>();
    records.add(record(UUID.randomUUID().toString(), entry.encode()));
    deletedKeys.forEach(key -> records.add(record(key, null)));
    return client
        .await(
            name, client.kafka().sendAll(Multi.createFrom().iterable(records)).collect().asList())
        .map(sent -> sent.get(0).offset());
  }

  private NewRecord record(String key, byte[] value) {
    return LetterClient.bytes(name)
        .record(key.getBytes(StandardCharsets.UTF_8), value)
        .partition(0);
  }

  private <T> Future<T> explained(Throwable cause) {
    boolean isRefused =
        cause instanceof GofkaException failure
            && failure
                .code()
                .filter(
                    Set.of(
                            ErrorCode.TOPIC_AUTHORIZATION_FAILED.toString(),
                            ErrorCode.POLICY_VIOLATION.toString())
                        ::contains)
                .isPresent();
    return Future.failedFuture(isRefused ? new JournalRefused(name, cause) : cause);
  }
}
