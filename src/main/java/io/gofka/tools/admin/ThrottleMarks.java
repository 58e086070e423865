package io.gofka.tools.admin;

import io.gofka.client.Setting;
import io.gofka.client.admin.TopicSettings;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tells the throttle of a run of moves from an operator's throttle. The mark is a part of each
 * value, so it works with Apache Kafka, and outlasts a command that is killed. Pure.
 *
 * <p>A run's rate is 73 bytes above a whole MiB. A run's replicas follow the operator's replicas in
 * a topic's list, after a pair that names no real partition.
 */
public final class ThrottleMarks {
  static final String LEADER_REPLICAS = "leader.replication.throttled.replicas";
  static final String FOLLOWER_REPLICAS = "follower.replication.throttled.replicas";
  static final List<String> LISTS = List.of(LEADER_REPLICAS, FOLLOWER_REPLICAS);

  public static final List<String> RATES =
      List.of("leader.replication.throttled.rate", "follower.replication.throttled.rate");

  private static final long MIB = 1 << 20;
  private static final long RATE_MARK = 73;
  private static final String AFTER_NO_LIST = Integer.MAX_VALUE + ":0";
  private static final String AFTER_A_LIST = Integer.MAX_VALUE + ":1";

  private ThrottleMarks() {}

  static String rate(long bytesPerSecond) {
    return Long.toString(bytesPerSecond - bytesPerSecond % MIB + RATE_MARK);
  }

  static boolean isMarked(String name, String value) {
    return RATES.contains(name)
        ? Long.parseLong(value.trim()) % MIB == RATE_MARK
        : markIn(items(value)) >= 0;
  }

  /** The throttle among the settings of a broker, as far as it is set for this broker. */
  static Map<String, String> ownRates(Map<String, Setting> settings) {
    Map<String, String> rates = new TreeMap<>();
    for (String name : RATES) {
      Optional.ofNullable(settings.get(name))
          .filter(setting -> setting.source() == Setting.Source.OWN)
          .flatMap(Setting::value)
          .ifPresent(value -> rates.put(name, value));
    }
    return rates;
  }

  public static boolean hasOperatorsRate(Map<String, Setting> settings) {
    return ownRates(settings).entrySet().stream()
        .anyMatch(it -> !isMarked(it.getKey(), it.getValue()));
  }

  /** Whether a run has throttled a replica of a topic on this broker. */
  public static boolean names(TopicSettings topic, int brokerId) {
    return LISTS.stream()
        .flatMap(name -> Stream.ofNullable(topic.own().get(name)))
        .map(ThrottleMarks::items)
        .filter(items -> markIn(items) >= 0)
        .flatMap(items -> items.stream().skip(markIn(items) + 1L))
        .anyMatch(replica -> replica.endsWith(":" + brokerId));
  }

  /** A topic's list with the replicas of a run, in place of the replicas of an earlier run. */
  static String extended(Optional<String> list, Collection<String> replicas) {
    Optional<String> operators = list.flatMap(ThrottleMarks::ofOperator);
    Set<String> all = new LinkedHashSet<>(items(operators.orElse("")));
    if (!all.contains("*")) {
      all.add(operators.isPresent() ? AFTER_A_LIST : AFTER_NO_LIST);
      all.addAll(replicas);
    }
    return String.join(",", all);
  }

  /** A topic's list as it was before a run; empty if the topic had none. */
  static Optional<String> ofOperator(String list) {
    List<String> items = items(list);
    int mark = markIn(items);
    if (mark < 0) {
      return Optional.of(list);
    }
    return mark == 0 && items.get(0).equals(AFTER_NO_LIST)
        ? Optional.empty()
        : Optional.of(String.join(",", items.subList(0, mark)));
  }

  private static int markIn(List<String> items) {
    return Math.max(items.indexOf(AFTER_NO_LIST), items.indexOf(AFTER_A_LIST));
  }

  private static List<String> items(String list) {
    return Stream.of(list.split(",", -1)).map(String::strip).filter(it -> !it.isEmpty()).toList();
  }
}
