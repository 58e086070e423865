package io.gofka.coordinator.group.table;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.story.Stories;
import io.gofka.coordinator.group.story.StoryStore;
import io.gofka.coordinator.runtime.Deadlines;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Step;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.GroupConfig;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The groups of one partition of {@code __consumer_offsets}, of all kinds, and what they share:
 * timers, the cluster's metadata, and their settings.
 */
public final class GroupTable {
  private final Map<String, Group> groups = new TreeMap<>();
  private final Deadlines<GroupTimer> deadlines = new Deadlines<>();
  private final GroupChanges changes;
  private final ClusterView cluster;
  private final Offsets offsets;
  private final Stories stories;

  /** The group ids under which there are offsets, committed or in an open transaction. */
  public interface Offsets {
    boolean has(String groupId);

    void forEachGroupId(Consumer<String> action);

    /** Whether the group has offsets, and keeps them only while their memory isn't needed. */
    boolean areAllSpare(String groupId);

    /** An estimate of the memory of the offsets. */
    HeapUse heapUse();
  }

  public GroupTable(ClusterView cluster, GroupChanges changes, Offsets offsets, StoryStore store) {
    this.cluster = cluster;
    this.changes = changes;
    this.offsets = offsets;
    this.stories =
        new Stories(
            store, cluster::numPartitions, id -> find(id).flatMap(Group::observed), changes::add);
  }

  /** Empty also for a group of which there are only offsets. */
  public Optional<Group> find(String groupId) {
    return Optional.ofNullable(groups.get(groupId));
  }

  /** A {@link SimpleGroup} if there is none. */
  public Group get(String groupId) {
    return find(groupId).orElseGet(() -> new SimpleGroup(groupId));
  }

  /**
   * @throws ApiException GROUP_ID_NOT_FOUND when there is neither a group with this id nor an
   *     offset
   */
  public Group existing(String groupId) {
    if (isNew(groupId)) {
      throw new ApiException(ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " not found.");
    }
    return get(groupId);
  }

  /** Of all groups, also of those of which there are only offsets. */
  public NavigableSet<String> ids() {
    NavigableSet<String> ids = new TreeSet<>(groups.keySet());
    offsets.forEachGroupId(ids::add);
    return ids;
  }

  /** Visits the groups with some of the {@link #ids}, without copying or sorting the ids. */
  public void forEach(Predicate<String> wanted, Consumer<Group> action) {
    groups.forEach(
        (groupId, group) -> {
          if (wanted.test(groupId)) {
            action.accept(group);
          }
        });
    offsets.forEachGroupId(
        groupId -> {
          if (wanted.test(groupId) && !groups.containsKey(groupId)) {
            action.accept(new SimpleGroup(groupId));
          }
        });
  }

  /** A copy, in the order of the ids. */
  public List<Group> all() {
    return List.copyOf(groups.values());
  }

  /** An estimate of the memory of all groups and their offsets. */
  public HeapUse heapUse() {
    long groupBytes = 0;
    long valueBytes = 0;
    long spareBytes = 0;
    for (Group group : groups.values()) {
      long spare = spareBytes(group);
      if (spare > 0) {
        spareBytes += spare;
      } else {
        groupBytes += HeapSizes.ofGroup(group.groupId());
        valueBytes += group.heapBytes();
      }
    }
    return offsets.heapUse().plus(new HeapUse(0, valueBytes, groupBytes, spareBytes));
  }

  /** The memory of a group that stays only for its spare offsets, without these; otherwise 0. */
  public long spareBytes(Group group) {
    String groupId = group.groupId();
    return offsets.areAllSpare(groupId) && group.mayExpire() && groups.containsKey(groupId)
        ? HeapSizes.ofGroup(groupId) + group.heapBytes()
        : 0;
  }

  /**
   * To be called before the first member joins a group.
   *
   * @throws ApiException POLICY_VIOLATION when there is no memory for the group
   */
  public void admit(Step<GroupRecord> step, String groupId) {
    if (isNew(groupId)) {
      step.admit("groups", HeapUse.ofKeys(HeapSizes.ofGroup(groupId)));
    } else if (!groups.containsKey(groupId)) {
      step.admit(
          "members of groups that have only offsets",
          HeapUse.ofExtensions(HeapSizes.ofGroup(groupId)));
    }
  }

  /** Whether there is neither a group with this id nor an offset. */
  public boolean isNew(String groupId) {
    return !groups.containsKey(groupId) && !hasOffsets(groupId);
  }

  /** Adds a group, in place of the one with its id. */
  public void put(Group group) {
    groups.put(group.groupId(), group);
  }

  public void remove(String groupId) {
    groups.remove(groupId);
    changes.add(groupId);
  }

  public void removeIfBlank(String groupId) {
    if (find(groupId).filter(Group::isBlank).isPresent()) {
      remove(groupId);
    }
  }

  public boolean hasOffsets(String groupId) {
    return offsets.has(groupId);
  }

  public Deadlines<GroupTimer> deadlines() {
    return deadlines;
  }

  public Stories stories() {
    return stories;
  }

  public GroupChanges changes() {
    return changes;
  }

  public ClusterImage image() {
    return cluster.image().get();
  }

  public GroupConfig config(String groupId) {
    return cluster.configs().group(image(), groupId);
  }
}
