package io.gofka.tools.letters;

import io.gofka.client.KafkaRecord;
import io.gofka.client.Position;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the records that dead letters point to, with the user's own permissions. Confined to the
 * client's event loop.
 */
final class PointedRecords {
  /** Records that are nearer to each other than this are read in one go. */
  private static final int MAX_GAP = 100;

  private final LetterClient client;
  private final TopicLayout topic;

  PointedRecords(LetterClient client, TopicLayout topic) {
    this.client = client;
    this.topic = topic;
  }

  /**
   * Leaves out the letters whose records are gone.
   *
   * @param letters each points into this topic
   * @param kept what is kept of a record
   */
  <T> Future<Map<Letter, T>> read(
      Collection<Letter> letters, Function<KafkaRecord<byte[], byte[]>, T> kept) {
    Map<Integer, NavigableMap<Long, List<Letter>>> wanted = new TreeMap<>();
    for (Letter letter : letters) {
      RecordPointer pointer = letter.pointer().orElseThrow();
      if (pointer.partition().partition() < topic.partitions().size()) {
        wanted
            .computeIfAbsent(pointer.partition().partition(), first -> new TreeMap<>())
            .computeIfAbsent(pointer.offset(), first -> new ArrayList<>())
            .add(letter);
      }
    }
    Map<Letter, T> found = new ConcurrentHashMap<>();
    if (wanted.isEmpty()) {
      return Future.succeededFuture(found);
    }
    return existing(wanted)
        .compose(
            ranges -> {
              Promise<Void> end = Promise.promise();
              readNext(
                  ranges.iterator(),
                  record ->
                      wanted
                          .get(record.partition())
                          .getOrDefault(record.offset(), List.of())
                          .stream()
                          .filter(letter -> isOf(letter, record))
                          .forEach(letter -> found.put(letter, kept.apply(record))),
                  end);
              return end.future();
            })
        .map(found);
  }

  private record Range(int partition, long first, long end) {}

  private Future<List<Range>> existing(Map<Integer, NavigableMap<Long, List<Letter>>> wanted) {
    var starts = client.offsets(topic.name(), wanted.keySet(), Position.earliest());
    var ends = client.offsets(topic.name(), wanted.keySet(), Position.latest());
    return Future.all(starts, ends)
        .map(
            both -> {
              List<Range> ranges = new ArrayList<>();
              wanted.forEach(
                  (index, byOffset) -> {
                    var partition = new TopicPartition(topic.name(), index);
                    byOffset.tailMap(starts.result().get(partition), true).keySet().stream()
                        .filter(offset -> offset < ends.result().get(partition))
                        .forEach(offset -> add(ranges, index, offset));
                  });
              return ranges;
            });
  }

  private static void add(List<Range> ranges, int partition, long offset) {
    boolean isNear =
        !ranges.isEmpty()
            && ranges.getLast().partition() == partition
            && offset - ranges.getLast().end() < MAX_GAP;
    ranges.add(new Range(partition, isNear ? ranges.removeLast().first() : offset, offset + 1));
  }

  private void readNext(
      Iterator<Range> ranges, Consumer<KafkaRecord<byte[], byte[]>> onRecord, Promise<Void> end) {
    if (!ranges.hasNext()) {
      end.complete();
      return;
    }
    Range range = ranges.next();
    var records =
        client
            .kafka()
            .read(
                LetterClient.bytes(topic.name()),
                range.partition(),
                Position.offset(range.first()),
                Position.offset(range.end()));
    client
        .await(topic.name(), records.invoke(onRecord).onItem().ignoreAsUni())
        .onComplete(done -> readNext(ranges, onRecord, end), end::fail);
  }

  /**
   * A topic that was created again has other records at the same offsets. A letter of Apache Kafka
   * has no topic id, so only its time can tell.
   */
  private boolean isOf(Letter letter, KafkaRecord<byte[], byte[]> record) {
    Optional<String> topicId = letter.pointer().orElseThrow().topicId();
    return topicId
        .map(topic.id().toString()::equals)
        .orElseGet(() -> record.timestamp().toEpochMilli() <= letter.timestampMs());
  }
}
