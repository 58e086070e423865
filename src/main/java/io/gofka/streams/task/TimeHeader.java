package io.gofka.streams.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.Header;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TopicNames;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.InternalTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tells the readers of an output which application writes it, and how far that application is. The
 * value is text: {@code APPLICATION FLOOR CHECK UPSTREAM…}. The check is a hash of the record's
 * topic and timestamp, so a header doesn't count where another program has passed it on, or where
 * the broker has replaced the timestamp.
 *
 * @param floorMs the least time of the application's tasks at the topic, for the records behind
 *     this record; {@link Times#NONE} is a dash
 * @param upstream the outputs of applications from which the topic is computed, to find cycles
 */
public record TimeHeader(String application, long floorMs, List<String> upstream) {
  public static final String NAME = "gofka.time";
  public static final int MAX_UPSTREAM = 16;

  private static final int MAX_BYTES = (MAX_UPSTREAM + 2) * (TopicNames.MAX_LENGTH + 1);

  /** Empty if the record would be too large with the header. */
  public Optional<EncodedRecord> addTo(EncodedRecord record, TopicShape shape) {
    StringBuilder text =
        new StringBuilder(application)
            .append(' ')
            .append(floorMs < 0 ? "-" : Long.toString(floorMs))
            .append(' ')
            .append(check(record.topic(), record.timestampMs()));
    upstream.forEach(topic -> text.append(' ').append(topic));
    List<Header> headers = new ArrayList<>(record.headers());
    headers.add(new Header(NAME, text.toString().getBytes(UTF_8)));
    return Optional.of(record.withHeaders(headers))
        .filter(longer -> Output.sizeOf(longer) <= shape.maxRecordBytes());
  }

  private static String check(String topic, long timestampMs) {
    return Integer.toHexString(31 * topic.hashCode() + Long.hashCode(timestampMs));
  }

  public static boolean isOn(StoredRecord record) {
    for (int i = 0; i < record.headers().size(); i++) {
      if (record.headers().get(i).name().equals(NAME)) {
        return true;
      }
    }
    return false;
  }

  static StoredRecord removeFrom(StoredRecord record) {
    return new StoredRecord(
        record.topic(),
        record.partition(),
        record.offset(),
        record.timestampMs(),
        record.key(),
        record.value(),
        record.headers().stream().filter(header -> !header.name().equals(NAME)).toList());
  }

  /** {@code null} unless the record has a header that is well-formed and was made for it. */
  static TimeHeader of(StoredRecord record) {
    TimeHeader last = null;
    for (Header header : record.headers()) {
      if (header.name().equals(NAME)) {
        last = parse(header.value(), check(record.topic(), record.timestampMs()));
      }
    }
    return last;
  }

  private static TimeHeader parse(byte[] value, String check) {
    if (value == null || value.length > MAX_BYTES) {
      return null;
    }
    List<String> words = List.of(new String(value, UTF_8).split(" ", -1));
    if (words.size() < 3 || !words.get(2).equals(check)) {
      return null;
    }
    try {
      long floorMs = words.get(1).equals("-") ? Times.NONE : Long.parseLong(words.get(1));
      var header = new TimeHeader(words.get(0), floorMs, words.subList(3, words.size()));
      return header.isValid() ? header : null;
    } catch (NumberFormatException broken) {
      return null;
    }
  }

  /** Any client may have written it, and its names end up in requests and in the status. */
  public boolean isValid() {
    return InternalTopics.APPLICATION.matcher(application).matches()
        && InternalTopics.streams(application).length() <= TopicNames.MAX_LENGTH
        && floorMs <= Times.FOREVER_MS
        && isValid(upstream);
  }

  public static boolean isValid(List<String> upstream) {
    return upstream.size() <= MAX_UPSTREAM && upstream.stream().allMatch(TopicNames::isLegal);
  }
}
