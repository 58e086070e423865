package io.gofka.mirror.plan;

import io.gofka.metadata.decision.TopicNames;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.NamePattern;
import io.gofka.platform.security.ResourceType;

/** What a mirror copies. Its patterns are in the syntax of RE2, and match whole names. */
public final class MirrorSelection {
  private static final String REMOTE_LOG_METADATA = "__remote_log_metadata";

  private final MirrorImage mirror;
  private final NamePattern topics;
  private final NamePattern excluded;
  private final NamePattern groups;

  public MirrorSelection(MirrorImage mirror) {
    this.mirror = mirror;
    this.topics = new NamePattern(mirror.topics(), "topics");
    this.excluded = new NamePattern(mirror.exclude(), "excluded topics");
    this.groups = new NamePattern(mirror.groups(), "groups");
  }

  public boolean hasTopic(String name) {
    boolean isDefault = mirror.topics().equals(MirrorImage.DEFAULT_TOPICS);
    return isSelectable(name) && (isDefault ? !isClustersOwn(name) : topics.matches(name));
  }

  /**
   * Whether the topic is known to be about the cluster itself. A leading {@code __} doesn't prove
   * that: Kafka Connect's offsets often have such a name.
   */
  public static boolean isClustersOwn(String name) {
    return TopicImage.isInternal(name)
        || name.equals(REMOTE_LOG_METADATA)
        || MetricsTopics.contains(name);
  }

  /** No pattern selects the state of the source's coordinators. */
  private boolean isSelectable(String name) {
    return !TopicImage.isInternal(name)
        && !name.equals(TopicNames.CLUSTER_METADATA)
        && !mirror.exclusions().contains(name)
        && !excluded.matches(name);
  }

  public boolean hasGroup(String name) {
    // The default pattern's dot matches no line break, which an id may have.
    return mirror.groups().equals(MirrorImage.DEFAULT_GROUPS) || groups.matches(name);
  }

  static boolean hasAclsOf(byte resourceType) {
    return resourceType == ResourceType.TOPIC.code()
        || resourceType == ResourceType.GROUP.code()
        || resourceType == ResourceType.TRANSACTIONAL_ID.code();
  }
}
