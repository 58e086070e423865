package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.common.TopicPartition;
import io.gofka.tools.letters.DeadLetters;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** Reads fixed ranges of a dead-letter topic, in parts that fit one call of {@link DeadLetters}. */
final class LetterParts {
  private final ClientConnection connection;
  private final Gofka kafka;
  private final TreeMap<TopicPartition, Long> starts;
  private final Map<TopicPartition, Long> ends;

  LetterParts(ClientConnection connection, Gofka kafka, OffsetRanges ranges) {
    this.connection = connection;
    this.kafka = kafka;
    this.starts = new TreeMap<>(ranges.starts());
    this.ends = ranges.ends();
    starts.entrySet().removeIf(start -> start.getValue() >= ends.get(start.getKey()));
  }

  boolean hasNext() {
    return !starts.isEmpty();
  }

  List<KafkaRecord<byte[], byte[]>> next() {
    TopicPartition partition = starts.firstKey();
    long end = ends.get(partition);
    var rest =
        new OffsetRanges(Map.of(partition, starts.remove(partition)), Map.of(partition, end));
    AtomicLong bytes = new AtomicLong();
    List<KafkaRecord<byte[], byte[]>> part =
        connection.await(
            ClientParts.of(kafka)
                .reader()
                .read(rest)
                .select()
                .first(
                    record -> bytes.getAndAdd(DeadLetters.sizeOf(record)) < DeadLetters.FULL_BYTES)
                .select()
                .first(DeadLetters.MAX_LETTERS)
                .collect()
                .asList());
    long next = part.isEmpty() ? end : part.get(part.size() - 1).offset() + 1;
    if (next < end) {
      starts.put(partition, next);
    }
    return part;
  }
}
