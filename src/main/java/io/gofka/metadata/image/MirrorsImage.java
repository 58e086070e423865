package io.gofka.metadata.image;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The mirrors, and the topics that they have created.
 *
 * @param topics by their id in this cluster; an entry stays until its topic is deleted
 */
public record MirrorsImage(
    PSortedMap<String, MirrorImage> byName, PSortedMap<UUID, MirroredTopicImage> topics) {
  public static final MirrorsImage EMPTY = new MirrorsImage(TreePMap.empty(), TreePMap.empty());

  public Optional<MirrorImage> mirror(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  public Optional<MirroredTopicImage> topic(UUID topicId) {
    return Optional.ofNullable(topics.get(topicId));
  }

  /** The topics of a mirror, including the promoted ones. */
  public List<MirroredTopicImage> topicsOf(String mirror) {
    return topics.values().stream().filter(topic -> topic.mirror().equals(mirror)).toList();
  }

  /** Whether the topic is mirrored and not promoted yet. */
  public boolean isReadOnly(UUID topicId) {
    MirroredTopicImage topic = topics.get(topicId);
    return topic != null && topic.isReadOnly();
  }

  public boolean hasReadOnlyTopic() {
    return topics.values().stream().anyMatch(MirroredTopicImage::isReadOnly);
  }

  public MirrorsImage with(MirrorImage mirror) {
    return new MirrorsImage(byName.plus(mirror.name(), mirror), topics);
  }

  public MirrorsImage with(MirroredTopicImage topic) {
    return new MirrorsImage(byName, topics.plus(topic.topicId(), topic));
  }

  /** The topics of the mirror stay, and belong to no mirror. */
  public MirrorsImage withoutMirror(String name) {
    MirrorsImage rest = new MirrorsImage(byName.minus(name), topics);
    for (MirroredTopicImage topic : topicsOf(name)) {
      rest = rest.with(topic.withoutMirror());
    }
    return rest;
  }

  public MirrorsImage withoutTopic(UUID topicId) {
    return new MirrorsImage(byName, topics.minus(topicId));
  }
}
