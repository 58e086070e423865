package io.gofka.tools.queue;

import io.gofka.client.Setting;
import io.gofka.common.SettingValues;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The main settings of a share group. A setting that the cluster lacks is off.
 *
 * @param start the value of {@code share.auto.offset.reset}
 * @param startDependsOnClient whether Gofka's client starts at earliest instead
 * @param deliveryLimit empty if only the brokers have that setting, as in Kafka 4.2
 * @param deadLettersAreAutomatic whether the brokers have chosen that topic, and create it
 * @param copiesDeadLetters whether a dead letter has the key, value and headers of its record
 * @param deadLetterProblem why the dead-letter topic takes no letters, as in "doesn't exist"; empty
 *     also if that isn't known
 */
public record QueueSettings(
    String start,
    boolean startDependsOnClient,
    boolean keyOrder,
    long backoffMs,
    long maxBackoffMs,
    Optional<Integer> deliveryLimit,
    Optional<String> deadLetterTopic,
    boolean deadLettersAreAutomatic,
    boolean copiesDeadLetters,
    Optional<String> deadLetterProblem) {

  /** Begins a start that lies an ISO 8601 duration back. */
  public static final String BY_DURATION = "by_duration:";

  private static final String START = "share.auto.offset.reset";
  private static final String KEY_ORDER = "gofka.share.key.order";
  private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
  private static final String BACKOFF_MS = "gofka.share.retry.backoff.ms";

  /**
   * @param changed values that the cluster has taken, but may not show yet
   */
  static QueueSettings of(Map<String, Setting> all, Map<String, String> changed) {
    Function<String, Optional<String>> value =
        name ->
            Optional.ofNullable(changed.get(name))
                .or(() -> Optional.ofNullable(all.get(name)).flatMap(Setting::value))
                .map(String::trim)
                .filter(text -> !text.isEmpty());
    Predicate<String> isDefault =
        name ->
            !changed.containsKey(name)
                && all.containsKey(name)
                && all.get(name).source() == Setting.Source.DEFAULT;
    return new QueueSettings(
        value.apply(START).orElse("latest"),
        all.containsKey(KEY_ORDER) && isDefault.test(START), // Only Gofka has a key order.
        value.apply(KEY_ORDER).map(Boolean::valueOf).orElse(false),
        value.apply(BACKOFF_MS).map(Long::valueOf).orElse(0L),
        value.apply("gofka.share.retry.backoff.max.ms").map(Long::valueOf).orElse(0L),
        value.apply("share.delivery.count.limit").map(Integer::valueOf),
        value.apply(DEAD_LETTER_TOPIC),
        isDefault.test(DEAD_LETTER_TOPIC) && value.apply(DEAD_LETTER_TOPIC).isPresent(),
        value
            .apply("errors.deadletterqueue.copy.record.enable")
            .map(Boolean::valueOf)
            .orElse(false),
        Optional.empty());
  }

  QueueSettings withDeadLetterProblem(String problem) {
    return new QueueSettings(
        start,
        startDependsOnClient,
        keyOrder,
        backoffMs,
        maxBackoffMs,
        deliveryLimit,
        deadLetterTopic,
        deadLettersAreAutomatic,
        copiesDeadLetters,
        Optional.of(problem));
  }

  /** For people: each setting's label with its value, in the order in which they are shown. */
  public Map<String, String> inWords() {
    Map<String, String> words = new LinkedHashMap<>();
    words.put("Start", startInWords() + ", in topics that it hasn't read");
    words.put("Key order", keyOrder ? "on" : "off");
    words.put(
        "Backoff",
        backoffMs == 0 ? "none" : time(backoffMs) + ", doubling up to " + time(maxBackoffMs));
    words.put(
        "Deliveries", deliveryLimit.map(most -> "at most " + most).orElse("as the brokers allow"));
    words.put(
        "Dead letters",
        deadLetterTopic
            .map(topic -> deadLettersAreAutomatic ? topic + ", at the delivery limit" : topic)
            .map(text -> copiesDeadLetters ? text : text + ", pointing to their records")
            .map(text -> text + deadLetterProblem.map("; that topic "::concat).orElse(""))
            .orElse("none; rejected records, and records at the delivery limit, are dropped"));
    return words;
  }

  private String startInWords() {
    if (startDependsOnClient) {
      return "earliest with Gofka's client, latest with Kafka's";
    }
    try {
      return start.startsWith(BY_DURATION)
          ? time(Duration.parse(start.substring(BY_DURATION.length())).toMillis()) + " ago"
          : start;
    } catch (DateTimeParseException | ArithmeticException unusual) {
      return start;
    }
  }

  private static String time(long durationMs) {
    return SettingValues.inWords(BACKOFF_MS, Long.toString(durationMs));
  }
}
