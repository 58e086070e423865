package io.gofka.protocol;

import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A partition of a share group with a key order that has no record to deliver, and can't look
 * further ahead. In a {@link GofkaField}, each is a line with its values, separated by blanks.
 *
 * @param offset of the record that holds back the most records
 * @param deliveryCount of that record
 * @param waitingRecords how many records wait for that record
 */
public record StoppedPartition(
    TopicPartition partition, long offset, int deliveryCount, int waitingRecords) {
  private static final Pattern LINE =
      Pattern.compile(
          "(?<topic>\\S+) (?<partition>\\d{1,9}) (?<offset>\\d{1,18}) (?<count>\\d{1,9}) (?<waiting>\\d{1,9})( .*)?");

  static String text(List<StoppedPartition> all) {
    return all.stream().map(StoppedPartition::line).collect(Collectors.joining("\n"));
  }

  private String line() {
    return "%s %s %s %s %s"
        .formatted(partition.topic(), partition.partition(), offset, deliveryCount, waitingRecords);
  }

  /** Leaves out lines of another form, because another product may use the same tag. */
  static List<StoppedPartition> parse(String text) {
    return text.lines()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .map(
            line ->
                new StoppedPartition(
                    new TopicPartition(
                        line.group("topic"), Integer.parseInt(line.group("partition"))),
                    Long.parseLong(line.group("offset")),
                    Integer.parseInt(line.group("count")),
                    Integer.parseInt(line.group("waiting"))))
        .toList();
  }
}
