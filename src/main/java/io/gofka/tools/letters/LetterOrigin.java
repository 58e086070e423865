package io.gofka.tools.letters;

import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.client.value.LetterHeaders;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Where a dead letter came from, as its headers say. A record that has failed several times, as in
 * a chain of retry topics, has these headers several times; the first ones count.
 *
 * @param partition empty when the headers don't tell
 */
public record LetterOrigin(String topic, OptionalLong partition) {
  /** Begins of the names of headers that end with "topic" and "partition". */
  private enum Writer {
    GOFKA_OR_SMALLRYE("dead-letter-"),
    SHARE_GROUP("__dlq.errors."),
    CONNECT("__connect.errors."),
    SPRING("kafka_dlt-original-"),
    SPRING_RETRY_TOPICS("kafka_original-");

    private final String prefix;

    Writer(String prefix) {
      this.prefix = prefix;
    }
  }

  /** Headers that tell of the failure. Spring would count on with the attempts that it finds. */
  private static final List<String> FAILURE_PREFIXES =
      List.of(
          "dead-letter-",
          "__connect.errors.",
          "__dlq.errors.",
          "kafka_dlt-",
          "kafka_original-",
          "kafka_exception-",
          "retry_topic-");

  private static final Pattern TOPIC_NAME = Pattern.compile("[\\w.-]{1,249}");
  private static final Pattern DIGITS = Pattern.compile("\\d{1,9}");

  /** Empty when no header names a topic. */
  public static Optional<LetterOrigin> of(List<Header> headers) {
    for (Header header : headers) {
      for (Writer writer : Writer.values()) {
        if (is(header, writer, "topic") && TOPIC_NAME.matcher(text(header)).matches()) {
          return Optional.of(new LetterOrigin(text(header), partition(headers, writer)));
        }
      }
    }
    return Optional.empty();
  }

  /** Spring writes four bytes, the others digits. */
  private static OptionalLong partition(List<Header> headers, Writer writer) {
    Optional<Header> found =
        headers.stream().filter(header -> is(header, writer, "partition")).findFirst();
    if (found.isEmpty()) {
      return OptionalLong.empty();
    }
    if (DIGITS.matcher(text(found.get())).matches()) {
      return OptionalLong.of(Long.parseLong(text(found.get())));
    }
    byte[] bytes = found.get().value();
    return bytes.length == Integer.BYTES
        ? OptionalLong.of(Integer.toUnsignedLong(ByteBuffer.wrap(bytes).getInt()))
        : OptionalLong.empty();
  }

  private static boolean is(Header header, Writer writer, String part) {
    return header.value() != null && header.name().equals(writer.prefix + part);
  }

  private static String text(Header header) {
    return new String(header.value(), StandardCharsets.UTF_8);
  }

  /**
   * Whether a dead letter lacks the content of its record. Gofka's client says so in a header. A
   * share group doesn't, so its letter counts as incomplete if it has neither key nor value.
   */
  public static boolean isIncomplete(KafkaRecord<byte[], byte[]> letter) {
    boolean isEmpty = letter.key() == null && letter.value() == null;
    return letter.headers().stream()
        .anyMatch(
            header ->
                header.name().equals(LetterHeaders.OMITTED)
                    || (isEmpty && is(header, Writer.SHARE_GROUP, "topic")));
  }

  /** The same without a partition that the topic doesn't have, so that the key decides. */
  LetterOrigin within(int partitions) {
    return partition.orElse(0) < partitions ? this : new LetterOrigin(topic, OptionalLong.empty());
  }

  /** The headers that the record had before it failed. */
  static List<Header> ownHeaders(List<Header> ofLetter) {
    return ofLetter.stream()
        .filter(header -> FAILURE_PREFIXES.stream().noneMatch(header.name()::startsWith))
        .toList();
  }
}
