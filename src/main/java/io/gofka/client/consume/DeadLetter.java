package io.gofka.client.consume;

import static io.gofka.client.value.LetterHeaders.OFFSET;
import static io.gofka.client.value.LetterHeaders.OMITTED;
import static io.gofka.client.value.LetterHeaders.PARTITION;
import static io.gofka.client.value.LetterHeaders.PATH;
import static io.gofka.client.value.LetterHeaders.REASON;
import static io.gofka.client.value.LetterHeaders.TOPIC;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.value.CodecFailures;
import io.gofka.client.value.LetterHeaders;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The copy of a record that is given up: its bytes and headers, and headers that tell where it came
 * from and why.
 *
 * <p>The record may be a dead letter itself. Then the copy names the topics that it has come
 * through, so that no chain of consumers passes it round in a circle.
 */
public record DeadLetter(StoredRecord record, Throwable reason) {
  private static final Set<String> ORIGIN = Set.of(TOPIC, PARTITION, OFFSET, REASON, OMITTED);

  /** A message may contain a whole request. */
  private static final int MAX_REASON_LENGTH = 1_000;

  private static final int SHORT_REASON_LENGTH = 100;

  /** Instead of what is omitted: in a compacted topic, a null value would delete its key. */
  private static final byte[] EMPTY = {};

  /** Whether the record is in this topic, or is a dead letter that has come through it. */
  public boolean hasBeenIn(String topic) {
    return path().contains(topic);
  }

  /**
   * The topics in which the record has failed, its own being the last. A letter that somebody has
   * sent on to be handled again isn't where its headers say, and begins a new path.
   */
  private List<String> path() {
    KafkaRecord<byte[], byte[]> read = new TypedRecord<>(record, Codec.bytes(), Codec.bytes());
    Optional<List<String>> named = read.header(PATH).map(text -> List.of(text.split(",", -1)));
    if (named.isPresent()) {
      return named
          .filter(topics -> topics.get(topics.size() - 1).equals(record.topic()))
          .orElse(List.of(record.topic()));
    }
    return read.header(TOPIC)
        .filter(origin -> !origin.equals(record.topic()))
        .map(origin -> List.of(origin, record.topic()))
        .orElse(List.of(record.topic()));
  }

  /**
   * @param timesTooLarge after the first time the value is omitted, after the second also the key
   *     and the record's headers
   */
  public NewRecord to(Topic<byte[], byte[]> topic, int timesTooLarge) {
    boolean isBare = timesTooLarge > 1;
    NewRecord letter =
        topic
            .record(unless(isBare, record.key()), unless(timesTooLarge > 0, record.value()))
            .headers(isBare ? List.of() : keptHeaders(topic.name()))
            .header(TOPIC, record.topic())
            .header(PARTITION, Integer.toString(record.partition()))
            .header(OFFSET, Long.toString(record.offset()))
            .header(REASON, reasonText(isBare ? SHORT_REASON_LENGTH : MAX_REASON_LENGTH));
    List<String> path = path();
    if (path.size() > 1) {
      letter = letter.header(PATH, String.join(",", path) + "," + topic.name());
    }
    return timesTooLarge == 0
        ? letter
        : letter.header(OMITTED, isBare ? "key,value,headers" : "value");
  }

  private static byte[] unless(boolean isOmitted, byte[] bytes) {
    return isOmitted && bytes != null ? EMPTY : bytes;
  }

  /**
   * Of earlier failures only the first is kept, so that a letter doesn't grow with each one. A
   * failure in the letter's own topic is left out, or the letter would look like being sent back.
   */
  private List<Header> keptHeaders(String letterTopic) {
    boolean hasFailedThere =
        LetterHeaders.first(record.headers(), TOPIC).equals(Optional.of(letterTopic));
    Set<String> seen = new HashSet<>(hasFailedThere ? ORIGIN : Set.of());
    List<Header> kept = new ArrayList<>();
    for (Header header : record.headers()) {
      if (ORIGIN.contains(header.name()) ? seen.add(header.name()) : !header.name().equals(PATH)) {
        kept.add(header);
      }
    }
    return kept;
  }

  private String reasonText(int maxLength) {
    String text = reason.toString();
    Throwable cause = reason.getCause();
    if (cause != null
        && !text.contains(cause.toString())
        && !text.contains(CodecFailures.describe(cause))) {
      text += ", caused by " + cause;
    }
    return text.length() <= maxLength ? text : text.substring(0, maxLength) + "…";
  }
}
