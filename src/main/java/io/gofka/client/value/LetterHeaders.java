package io.gofka.client.value;

import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The headers that tell where a dead letter came from, and what it lacks. */
public final class LetterHeaders {
  public static final String TOPIC = "dead-letter-topic";
  public static final String PARTITION = "dead-letter-partition";
  public static final String OFFSET = "dead-letter-offset";
  public static final String REASON = "dead-letter-reason";
  public static final String PATH = "dead-letter-path";
  public static final String OMITTED = "dead-letter-omitted";

  private LetterHeaders() {}

  /**
   * Refuses a dead letter that lacks its value, in a topic that has had the whole record. There the
   * letter would replace the key's real value.
   *
   * @throws GofkaException.BadData with the place of the whole record
   */
  static void refuseIncomplete(String topic, byte[] value, List<Header> headers) {
    if (value == null || value.length > 0 || first(headers, OMITTED).isEmpty()) {
      return;
    }
    for (int i = 0; i < headers.size(); i++) {
      List<Header> failure = headers.subList(i, headers.size());
      if (headers.get(i).name().equals(TOPIC) && topic.equals(first(failure, TOPIC).orElse(""))) {
        throw new GofkaException.BadData(
            ("a dead letter for %s lacks its value, which was too large: send the record from"
                    + " partition %s, offset %s of that topic instead, or skip letters with the"
                    + " header %s")
                .formatted(
                    topic,
                    first(failure, PARTITION).orElse("?"),
                    first(failure, OFFSET).orElse("?"),
                    OMITTED),
            null);
      }
    }
  }

  /** The text of the first header with this name. */
  public static Optional<String> first(List<Header> headers, String name) {
    return headers.stream()
        .filter(header -> header.name().equals(name))
        .findFirst()
        .map(Header::value)
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }
}
