package io.gofka.metadata.image;

import io.gofka.common.Uuids;
import io.gofka.platform.config.ConfigResource;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The highest schema id that any {@code _schemas} of this cluster has had. It is stored as settings
 * under a name that no topic can have, so clients can neither see nor change them.
 *
 * @param topicId the topic that has {@code id}
 * @param earlierId the highest id of the topics before that topic
 */
public record HighestSchemaId(UUID topicId, int id, int earlierId) {
  public static final ConfigResource RESOURCE = ConfigResource.topic(TopicImage.SCHEMAS + ":ids");

  private static final String TOPIC_ID = "topic.id";
  private static final String ID = "highest.id";
  private static final String EARLIER_ID = "earlier.highest.id";

  public static HighestSchemaId in(ClusterImage image) {
    Map<String, String> stored = image.overrides(RESOURCE);
    return stored.isEmpty()
        ? new HighestSchemaId(Uuids.ZERO, 0, 0)
        : new HighestSchemaId(
            UUID.fromString(stored.get(TOPIC_ID)),
            Integer.parseInt(stored.get(ID)),
            Integer.parseInt(stored.get(EARLIER_ID)));
  }

  /**
   * The highest id of all deleted topics. The controller raises it only for the current topic, so
   * every image with that topic has the same.
   */
  public static int ofDeletedTopics(ClusterImage image) {
    HighestSchemaId highest = in(image);
    return image.topic(highest.topicId).isPresent() ? highest.earlierId : highest.id;
  }

  public List<Map.Entry<String, String>> settings() {
    return List.of(
        Map.entry(TOPIC_ID, topicId.toString()),
        Map.entry(ID, Integer.toString(id)),
        Map.entry(EARLIER_ID, Integer.toString(earlierId)));
  }
}
