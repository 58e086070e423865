package io.gofka.mirror.plan;

import io.gofka.metadata.decision.MirrorOwnership;
import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigError;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.platform.config.ValidationKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The overrides that a mirrored topic gets.
 *
 * @param omitted the source's settings that Gofka doesn't know or refuses, as {@code name=value}
 */
public record MirroredSettings(
    NavigableMap<String, String> overrides, NavigableSet<String> omitted) {
  private static final List<String> TIMESTAMP_LIMITS =
      List.of("message.timestamp.before.max.ms", "message.timestamp.after.max.ms");

  /** Before Kafka 4.0, it applies where the two limits above are not set. */
  public static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";

  private static final String NO_LIMIT = Long.toString(Long.MAX_VALUE);

  /** Copied also from the source's defaults, since Gofka's would delete or refuse other records. */
  private static final Set<String> EFFECTIVE =
      Set.of(
          "cleanup.policy",
          "retention.ms",
          "retention.bytes",
          "delete.retention.ms",
          "min.compaction.lag.ms",
          "max.compaction.lag.ms",
          "max.message.bytes",
          "message.timestamp.type",
          TIMESTAMP_LIMITS.get(0),
          TIMESTAMP_LIMITS.get(1));

  /** For values that the source doesn't tell, or that Gofka refuses. */
  private static final Map<String, String> KEEP_EVERYTHING =
      Map.of("cleanup.policy", "", "retention.ms", "-1", "retention.bytes", "-1");

  private static final String TIERED = TopicConfigs.REMOTE_STORAGE_ENABLE.name();

  /**
   * A topic that is tiered here stays so: the bucket may have records that the source still has.
   */
  static MirroredSettings of(String topic, SourceView.Settings source, LocalView local) {
    return of(topic, source, local.image(), local.config());
  }

  public static MirroredSettings of(
      String topic, SourceView.Settings source, ClusterImage image, BrokerConfig config) {
    boolean tiered =
        image.mirrored(topic).flatMap(it -> image.tiers().topic(it.topicId())).isPresent();
    boolean hasBucket = tiered || BrokerBucket.whyNotShared(image).isEmpty();
    Map<String, String> values = new HashMap<>(source.effective());
    String difference = values.remove(TIMESTAMP_DIFFERENCE);
    if (difference != null) {
      TIMESTAMP_LIMITS.forEach(
          name -> values.merge(name, difference, (own, old) -> own.equals(NO_LIMIT) ? old : own));
    }
    values.keySet().removeIf(name -> !isCopied(name, source) || (!hasBucket && needsTiers(name)));
    var settings = new MirroredSettings(new TreeMap<>(values), new TreeSet<>());
    if (tiered) {
      settings.overrides.put(TIERED, "true");
    } else if (!hasBucket && Boolean.parseBoolean(values.get(TIERED))) {
      settings.omitted.add(TIERED + "=" + settings.overrides.remove(TIERED));
    }
    values.keySet().stream()
        .filter(name -> ValidationKeys.has(name) && !canValidate(image))
        .forEach(name -> settings.omitted.add(name + "=" + settings.overrides.remove(name)));
    // Conflicts are reported only when each value by itself is allowed.
    settings.omit(TopicConfigs.KEYS.validate(settings.overrides));
    settings.omit(TopicConfigs.validate(settings.overrides, config));
    KEEP_EVERYTHING.forEach(settings.overrides::putIfAbsent);
    return settings;
  }

  /** Without the source's schemas, a promoted topic would refuse all its producers. */
  private static boolean canValidate(ClusterImage image) {
    return image
        .topic(TopicImage.SCHEMAS)
        .flatMap(it -> image.mirrors().topic(it.id()))
        .isPresent();
  }

  /** Without a bucket, only remote.storage.enable is named among the omitted ones. */
  private static boolean needsTiers(String name) {
    return name.startsWith("remote.log.") || name.startsWith("local.retention.");
  }

  /** Whether the source's value counts also if the topic doesn't set it. */
  public static boolean takesDefault(String name) {
    return EFFECTIVE.contains(name) || name.equals(TIMESTAMP_DIFFERENCE);
  }

  private static boolean isCopied(String name, SourceView.Settings source) {
    return EFFECTIVE.contains(name)
        || (source.overridden().contains(name) && !MirrorOwnership.isLocal(name));
  }

  private void omit(List<ConfigError> errors) {
    for (ConfigError error : errors) {
      String value = overrides.remove(error.key());
      if (value != null) {
        omitted.add(error.key() + "=" + value);
      }
    }
  }

  /** The local overrides to remove. Those about this cluster's replicas stay. */
  Set<String> surplus(Map<String, String> local) {
    Set<String> names = new TreeSet<>(local.keySet());
    names.removeIf(name -> overrides.containsKey(name) || MirrorOwnership.isLocal(name));
    return names;
  }
}
