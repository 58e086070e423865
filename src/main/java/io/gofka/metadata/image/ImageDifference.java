package io.gofka.metadata.image;

import io.gofka.common.TopicIdPartition;
import io.gofka.platform.config.ConfigResource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** Determines the change between two images, the second one being later. */
public final class ImageDifference {
  private ImageDifference() {}

  /** Compares everything. */
  public static ImageChange between(ClusterImage before, ClusterImage after) {
    List<TopicImage> changed = new ArrayList<>();
    for (TopicImage topic : after.topicsByName().values()) {
      TopicImage old = before.topicsById().get(topic.id());
      if (!topic.equals(old)) {
        changed.add(topic);
      }
    }
    List<TopicImage> deleted =
        before.topicsByName().values().stream()
            .filter(topic -> !after.topicsById().containsKey(topic.id()))
            .toList();
    return new ImageChange(
        after,
        changed,
        deleted,
        differing(before.configs(), after.configs()),
        differing(before.brokers(), after.brokers()),
        differing(before.acls(), after.acls()),
        differing(before.mirrors().byName(), after.mirrors().byName()),
        differing(before.mirrors().topics(), after.mirrors().topics()),
        differingPointers(before.tiers(), after));
  }

  private static Set<TopicIdPartition> differingPointers(TiersImage before, ClusterImage after) {
    Set<TopicIdPartition> changed = new HashSet<>();
    for (UUID id : differing(before.topics(), after.tiers().topics())) {
      TopicImage topic = after.topicsById().get(id);
      TieredTopicImage old = before.topics().get(id);
      TieredTopicImage now = after.tiers().topics().get(id);
      boolean sameFolder = old != null && now != null && old.folder().equals(now.folder());
      for (int i = 0; topic != null && i < topic.partitions().size(); i++) {
        if (!sameFolder
            || !old.pointer(i).equals(now.pointer(i))
            || !old.history(i).equals(now.history(i))) {
          changed.add(topic.partition(i));
        }
      }
    }
    return changed;
  }

  /** Combines successive changes into one. */
  public static ImageChange sum(ClusterImage before, List<ImageChange> changes) {
    if (changes.size() == 1) {
      return changes.get(0);
    }
    Map<UUID, TopicImage> changed = new LinkedHashMap<>();
    Map<UUID, TopicImage> deleted = new LinkedHashMap<>();
    Set<ConfigResource> configs = new HashSet<>();
    Set<Integer> brokers = new HashSet<>();
    Set<UUID> acls = new HashSet<>();
    Set<String> mirrors = new HashSet<>();
    Set<UUID> mirroredTopics = new HashSet<>();
    Set<TopicIdPartition> pointers = new HashSet<>();
    ClusterImage after = before;
    for (ImageChange change : changes) {
      change.changedTopics().forEach(topic -> changed.put(topic.id(), topic));
      for (TopicImage topic : change.deletedTopics()) {
        changed.remove(topic.id());
        TopicImage known = before.topicsById().get(topic.id());
        if (known != null) {
          deleted.put(topic.id(), known);
        }
      }
      configs.addAll(change.changedConfigs());
      brokers.addAll(change.changedBrokers());
      acls.addAll(change.changedAcls());
      mirrors.addAll(change.changedMirrors());
      mirroredTopics.addAll(change.changedMirroredTopics());
      pointers.addAll(change.changedPointers());
      after = change.image();
    }
    Map<UUID, TopicImage> remaining = after.topicsById();
    pointers.removeIf(partition -> !remaining.containsKey(partition.topicId()));
    return new ImageChange(
        after,
        List.copyOf(changed.values()),
        List.copyOf(deleted.values()),
        configs,
        brokers,
        acls,
        mirrors,
        mirroredTopics,
        pointers);
  }

  private static <K extends Comparable<K>, V> Set<K> differing(Map<K, V> before, Map<K, V> after) {
    Set<K> keys = new TreeSet<>(before.keySet());
    keys.addAll(after.keySet());
    keys.removeIf(
        key -> {
          V old = before.get(key);
          V now = after.get(key);
          return Objects.equals(old, now);
        });
    return keys;
  }
}
