package io.gofka.log.partition;

import static io.gofka.platform.config.TopicConfigs.GOFKA_DURABILITY;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.platform.config.ConfigResource;
import java.util.HashMap;
import java.util.Map;

/**
 * Syncs the internal topics while any other topic is synced. They say whether its records are
 * committed, and who has consumed them; any transaction or group may use that topic. {@code
 * _schemas} is always synced: it is rarely written, and an id that is lost would be given again. So
 * is a mirrored topic while it is read-only: its promotion and copied group offsets rely on its
 * records. A topic's own {@code gofka.durability} wins, except while it is ENDING: after that,
 * nothing copies lost records again. For the same reason, {@code __consumer_offsets} is synced
 * while any topic is read-only, whatever its own setting.
 *
 * <p>The rule is not stored, so it holds for internal topics of any age, and ends with the last
 * topic that needs it. A broker's default needs no rule: internal topics inherit it.
 */
public final class InternalDurability {
  private static final String FSYNC = "fsync";

  private InternalDurability() {}

  /** The settings that a topic's logs follow instead of the broker's defaults. */
  public static Map<String, String> overrides(ClusterImage image, String topic) {
    Map<String, String> own = image.overrides(ConfigResource.topic(topic));
    TopicWriters writers =
        image.topic(topic).map(it -> TopicWriters.of(image, it.id())).orElse(TopicWriters.CLIENTS);
    boolean hasMirroredOffsets =
        topic.equals(TopicImage.CONSUMER_OFFSETS) && !TopicWriters.areClientsInAllTopics(image);
    if (writers.areClients()
        && !hasMirroredOffsets
        && !topic.equals(TopicImage.SCHEMAS)
        && !(TopicImage.isInternal(topic) && hasSyncedTopic(image))) {
      return own;
    }
    boolean isEnding = writers == TopicWriters.PROMOTION;
    Map<String, String> synced = new HashMap<>(own);
    synced.merge(
        GOFKA_DURABILITY.name(),
        FSYNC,
        (set, fsync) -> isEnding || hasMirroredOffsets ? fsync : set);
    return synced;
  }

  private static boolean hasSyncedTopic(ClusterImage image) {
    return image.configs().entrySet().stream()
        .anyMatch(
            each ->
                each.getKey().type() == ConfigResource.Type.TOPIC
                    && !TopicImage.isInternal(each.getKey().name())
                    && isSynced(each.getValue()));
  }

  private static boolean isSynced(Map<String, String> overrides) {
    return overrides.getOrDefault(GOFKA_DURABILITY.name(), "").trim().equalsIgnoreCase(FSYNC)
        || overrides.getOrDefault("flush.messages", "").trim().equals("1");
  }
}
