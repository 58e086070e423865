package io.gofka.tools.letters;

import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.client.value.LetterHeaders;
import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.Optional;

/**
 * Where the record is that a share group's dead letter has no copy of.
 *
 * @param topicId as text; empty if the letter doesn't tell it
 */
public record RecordPointer(TopicPartition partition, long offset, Optional<String> topicId) {
  private static final String PREFIX = "__dlq.errors.";

  /** Empty for any other record. */
  public static Optional<RecordPointer> of(KafkaRecord<byte[], byte[]> letter) {
    List<Header> headers = letter.headers();
    if (letter.key() != null
        || letter.value() != null
        || LetterHeaders.first(headers, LetterHeaders.OMITTED).isPresent()) {
      return Optional.empty();
    }
    Optional<String> topic = LetterHeaders.first(headers, PREFIX + "topic");
    Optional<Long> partition = number(headers, "partition", 9);
    Optional<Long> offset = number(headers, "offset", 18);
    if (topic.isEmpty()
        || partition.isEmpty()
        || offset.isEmpty()
        || !topic.equals(LetterOrigin.of(headers).map(LetterOrigin::topic))) {
      return Optional.empty();
    }
    return Optional.of(
        new RecordPointer(
            new TopicPartition(topic.get(), partition.get().intValue()),
            offset.get(),
            LetterHeaders.first(headers, PREFIX + "topic.id")));
  }

  private static Optional<Long> number(List<Header> headers, String name, int maxDigits) {
    return LetterHeaders.first(headers, PREFIX + name)
        .filter(text -> text.length() <= maxDigits && text.matches("\\d+"))
        .map(Long::valueOf);
  }
}
