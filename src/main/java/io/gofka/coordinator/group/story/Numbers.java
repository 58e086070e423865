package io.gofka.coordinator.group.story;

import java.util.Collection;
import java.util.StringJoiner;

/**
 * Some partitions of one topic, in a bounded size.
 *
 * @param topic for a streams group the first part of the task ids, such as {@code 0_}
 * @param ranges such as {@code 0-3,7}; ends with {@code ...} if there are too many to list
 * @param count of all partitions, listed or not
 */
public record Numbers(String topic, String ranges, int count) {
  static final int MAX_RANGES = 12;

  /** That of Kafka. Members of classic groups can send any text as a name. */
  static final int MAX_TOPIC_LENGTH = 249;

  /** The numbers must be in ascending order. */
  static Numbers of(String topic, int[] numbers) {
    StringJoiner ranges = new StringJoiner(",");
    int next = 0;
    for (int listed = 0; listed < MAX_RANGES && next < numbers.length; listed++) {
      int first = numbers[next++];
      while (next < numbers.length && numbers[next] == numbers[next - 1] + 1) {
        next++;
      }
      int last = numbers[next - 1];
      ranges.add(last == first ? Integer.toString(first) : first + "-" + last);
    }
    if (next < numbers.length) {
      ranges.add("...");
    }
    return new Numbers(Cause.printable(topic, MAX_TOPIC_LENGTH), ranges.toString(), numbers.length);
  }

  public static Numbers of(String topic, Collection<Integer> numbers) {
    return of(topic, numbers.stream().mapToInt(Integer::intValue).sorted().toArray());
  }

  /** Such as {@code orders[0-3,7]}. */
  public String text() {
    return topic + "[" + ranges + "]";
  }
}
