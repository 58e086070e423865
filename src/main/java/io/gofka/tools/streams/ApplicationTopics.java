package io.gofka.tools.streams;

import io.gofka.streams.topology.InternalTopics;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Tells by its name which application of Gofka Streams or Kafka Streams an internal topic belongs
 * to. That is good enough to arrange a list, but not to delete a topic. An application must have
 * its group, so that the leftovers of a removed application stay in sight.
 */
public record ApplicationTopics(Predicate<String> isGroup, Predicate<String> isTopic) {
  /** What follows the application's name; see {@link InternalTopics}. */
  private static final Pattern GOFKA =
      Pattern.compile(
          "\\.(streams|dropcounts|queries|.+[.-](changelog|(right)?fillstate)|.+\\.(repartition|requests|answers|subscriptions))");

  private static final Pattern KAFKA =
      Pattern.compile(
          "-.+-(changelog|repartition|(?i:subscription-(registration|response))(-\\d+)?-topic)");

  /** Whether it is worth asking for the groups. */
  public static boolean looksInternal(String topic) {
    return new ApplicationTopics(any -> true, any -> true).applicationOf(topic).isPresent();
  }

  /** Of several applications that fit, the application with the longest name. */
  public Optional<String> applicationOf(String topic) {
    for (int end = topic.length() - 1; end > 0; end--) {
      boolean isSeparator = topic.charAt(end) == '.' || topic.charAt(end) == '-';
      if (isSeparator && owns(topic.substring(0, end), topic.substring(end))) {
        return Optional.of(topic.substring(0, end));
      }
    }
    return Optional.empty();
  }

  private boolean owns(String application, String rest) {
    return isGroup.test(application)
        && (KAFKA.matcher(rest).matches()
            || (GOFKA.matcher(rest).matches()
                && isTopic.test(InternalTopics.streams(application))));
  }
}
