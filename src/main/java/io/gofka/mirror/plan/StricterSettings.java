package io.gofka.mirror.plan;

import io.gofka.common.TopicRisk;
import io.gofka.common.TopicRisks;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps a topic's copy from losing acknowledged records in a failure that the original survives.
 * For the settings that decide this, the copy gets the original's value if its cluster's default is
 * weaker.
 */
public final class StricterSettings {
  private static final String MIN_ISR = TopicRisk.FEWER_INSYNC_REPLICAS.setting();
  private static final String DURABILITY = TopicRisk.NO_FSYNC.setting();
  private static final String FLUSH_MESSAGES = "flush.messages";
  private static final Set<String> NAMES =
      Set.of(MIN_ISR, TopicRisk.UNCLEAN_ELECTIONS.setting(), DURABILITY);

  private StricterSettings() {}

  /** Whether the original's value is compared, also if the topic doesn't set it. */
  public static boolean reads(String name) {
    return NAMES.contains(name) || name.equals(FLUSH_MESSAGES);
  }

  /** The original's values that are stricter than the defaults of a copy on these brokers. */
  public static Map<String, String> of(
      Map<String, String> original, BrokerConfig brokers, int replicas) {
    TopicConfig defaults = TopicConfig.of(brokers, Map.of());
    Map<String, String> copy = new HashMap<>();
    for (String name : NAMES) {
      TopicConfigs.KEYS.find(name).flatMap(defaults::text).ifPresent(it -> copy.put(name, it));
    }
    // A topic with few replicas may get 1 in place of the cluster's 2.
    if (replicas < 3 && defaults.get(TopicConfigs.MIN_INSYNC_REPLICAS) == 2) {
      copy.put(MIN_ISR, "1");
    }
    return of(original, copy);
  }

  /**
   * The original's values that are stricter than the copy's. A setting that either side lacks, as
   * Apache Kafka lacks {@code gofka.durability}, is not among them.
   */
  public static Map<String, String> of(Map<String, String> original, Map<String, String> copy) {
    Map<String, String> before = new HashMap<>(original);
    if ("1".equals(original.get(FLUSH_MESSAGES))) {
      before.put(DURABILITY, "fsync");
    }
    before.keySet().removeIf(name -> !NAMES.contains(name) || !copy.containsKey(name));
    TopicConfigs.KEYS.validate(before).forEach(error -> before.remove(error.key()));
    Map<String, String> after = new HashMap<>(copy);
    after.keySet().retainAll(before.keySet());
    Map<String, String> stricter = new TreeMap<>();
    TopicRisks.between(before, after)
        .forEach(risk -> stricter.put(risk.setting(), before.get(risk.setting())));
    return stricter;
  }
}
