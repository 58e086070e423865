package io.gofka.cli.copy;

import io.gofka.client.Setting;
import io.gofka.metadata.decision.MirrorOwnership;
import io.gofka.mirror.plan.MirroredSettings;
import io.gofka.mirror.plan.StricterSettings;
import io.gofka.platform.config.ValidationKeys;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings of a new topic that gets the records of another topic.
 *
 * @param first for the topic's creation
 * @param afterwards would replace or refuse old timestamps, so they are set after the last record
 * @param omitted names of the source's own settings that don't fit the target
 * @param atLeast the source's values that the target gets if its cluster's defaults are less strict
 */
record CopiedSettings(
    Map<String, String> first,
    Map<String, String> afterwards,
    Set<String> omitted,
    Map<String, String> atLeast) {
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String NO_LIMIT = Long.toString(Long.MAX_VALUE);

  /** Unknown to Gofka, and to Kafka from 4.0 on. */
  private static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";

  private static final Map<String, String> KEEPING_TIMESTAMPS =
      Map.of(
          "message.timestamp.type",
          "CreateTime",
          "message.timestamp.before.max.ms",
          NO_LIMIT,
          TIMESTAMP_DIFFERENCE,
          NO_LIMIT);

  /** Where the target is, compared with the source. */
  enum Distance {
    SAME_REPLICATION,
    SAME_CLUSTER,
    OTHER_CLUSTER
  }

  /**
   * @param given by the user, which hold from the first record on
   * @param replicas of the target
   */
  static CopiedSettings of(
      Map<String, Setting> source, Map<String, String> given, Distance distance, int replicas) {
    var settings =
        new CopiedSettings(new TreeMap<>(given), new TreeMap<>(), new TreeSet<>(), new TreeMap<>());
    source.forEach(
        (name, setting) -> {
          if (!given.containsKey(name) && setting.value().isPresent()) {
            settings.add(name, setting, distance);
          }
        });
    // Before 4.0, Apache Kafka refuses all writes if the minimum is above the replicas.
    settings.atLeast.computeIfPresent(
        MIN_ISR, (_, value) -> Integer.toString(Math.min(Integer.parseInt(value), replicas)));
    return settings;
  }

  private void add(String name, Setting setting, Distance distance) {
    String value = setting.value().orElseThrow();
    if (distance == Distance.OTHER_CLUSTER && StricterSettings.reads(name)) {
      atLeast.put(name, value);
      if (MirrorOwnership.isLocal(name)) {
        return;
      }
    }
    String keeping = KEEPING_TIMESTAMPS.getOrDefault(name, value);
    if (!keeping.equals(value) && fits(name, distance)) {
      first.put(name, keeping);
      afterwards.put(name, value);
    } else if (setting.source() != Setting.Source.OWN) {
      // Another cluster's defaults could delete records. Its limits on timestamps may have other
      // names.
      if (distance == Distance.OTHER_CLUSTER
          && MirroredSettings.takesDefault(name)
          && !name.endsWith(".max.ms")) {
        first.put(name, value);
      }
    } else if (fits(name, distance)) {
      first.put(name, value);
    } else {
      omitted.add(name);
    }
  }

  private static boolean fits(String name, Distance distance) {
    // Validation looks for subjects by the topic's name, and throttles belong to a move.
    if (ValidationKeys.has(name) || name.endsWith(".throttled.replicas")) {
      return false;
    }
    return switch (distance) {
      case SAME_REPLICATION -> true;
      case SAME_CLUSTER -> !name.equals(MIN_ISR);
      case OTHER_CLUSTER ->
          !MirrorOwnership.isLocal(name)
              && !name.equals(TIMESTAMP_DIFFERENCE)
              && !name.matches("(remote|local)\\..*");
    };
  }
}
