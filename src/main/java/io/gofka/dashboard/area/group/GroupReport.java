package io.gofka.dashboard.area.group;

import io.gofka.common.GroupType;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.FollowGroups.Followed;
import io.gofka.coordinator.group.message.FollowGroups.Part;
import io.gofka.coordinator.group.share.DescribeShareOffsets;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.StoryText;
import io.gofka.coordinator.group.story.Unowned;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.dashboard.report.ReportedGroup.News;
import io.gofka.dashboard.report.ReportedGroup.Position;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The groups of one broker as its report shows them. Keeps each group's object until the group
 * changes, so that only changed groups have to be compared and sent.
 */
final class GroupReport {
  private final IdentityHashMap<Object, Map<String, Followed>> coordinators =
      new IdentityHashMap<>();
  private final Map<String, ReportedGroup> shown = new HashMap<>();

  /** The groups in {@link #shown} whose details were asked for, and have come. */
  private final Set<String> detailed = new HashSet<>();

  private final ShareStarts shares = new ShareStarts();
  private Map<String, ReportedGroup> section = Map.of();

  /** Takes over what has changed. */
  void onFollowed(List<Part> parts, ClusterImage image) {
    boolean changed = dropOthers(parts);
    for (Part part : parts) {
      Map<String, Followed> groups =
          coordinators.computeIfAbsent(part.coordinator(), another -> new HashMap<>());
      for (Followed group : part.changed()) {
        groups.put(group.groupId(), group);
        ReportedGroup next = show(group, image);
        if (group.type().equals(GroupType.SHARE.toString())) {
          next = next.withPositions(shares.of(group.groupId()));
        } else {
          shares.remove(group.groupId());
        }
        shown.put(group.groupId(), next);
        detailed.remove(group.groupId());
      }
      part.gone().forEach(groups::remove);
      part.gone().forEach(this::remove);
      changed |= !part.changed().isEmpty() || !part.gone().isEmpty();
    }
    if (changed) {
      rebuild();
    }
  }

  /** Groups whose coordinator isn't here any more. */
  private boolean dropOthers(List<Part> parts) {
    Set<Object> here = new HashSet<>();
    parts.forEach(part -> here.add(part.coordinator()));
    List<Object> left = coordinators.keySet().stream().filter(one -> !here.contains(one)).toList();
    left.forEach(one -> coordinators.remove(one).keySet().forEach(this::remove));
    return !left.isEmpty();
  }

  private void remove(String groupId) {
    shown.remove(groupId);
    detailed.remove(groupId);
    shares.remove(groupId);
  }

  /** See {@link ShareStarts#due}. */
  List<String> dueShareGroups(Set<String> watched, long nowMs) {
    return shares.due(watched, nowMs);
  }

  void onShareOffsets(List<DescribeShareOffsets.Result> results, long nowMs) {
    List<String> changed = shares.onAnswer(results, nowMs);
    for (String groupId : changed) {
      shown.put(groupId, shown.get(groupId).withPositions(shares.of(groupId)));
    }
    if (!changed.isEmpty()) {
      rebuild();
    }
  }

  private static ReportedGroup show(Followed group, ClusterImage image) {
    Map<String, Map<Integer, Position>> positions = new LinkedHashMap<>();
    group.offsets().entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .forEach(
            entry -> {
              String topic = entry.getKey().topic();
              Optional<TopicImage> known = image.topic(topic);
              boolean same =
                  entry.getValue().topicId().equals(Uuids.ZERO)
                      || known.isEmpty()
                      || known.get().id().equals(entry.getValue().topicId());
              if (!same) {
                return; // The offset is of an earlier topic with this name.
              }
              positions
                  .computeIfAbsent(topic, first -> new LinkedHashMap<>())
                  .put(
                      entry.getKey().partition(),
                      new Position(
                          entry.getValue().offset(),
                          entry.getValue().timestampMs(),
                          Optional.empty()));
            });
    return new ReportedGroup(
        group.type(),
        group.state(),
        group.protocolType(),
        group.members(),
        positions,
        unowned(group),
        group.emptySinceMs());
  }

  private static Optional<ReportedGroup.Unowned> unowned(Followed group) {
    Unowned unowned = group.unowned();
    if (unowned.isEmpty()) {
      return Optional.empty();
    }
    GroupType type = GroupType.valueOf(group.type().toUpperCase(Locale.ROOT));
    return Optional.of(
        new ReportedGroup.Unowned(unowned.count(), StoryText.unowned(type, unowned)));
  }

  /** Those of these groups that are here and whose details have to be asked for. */
  List<String> missingDetails(Set<String> wanted) {
    List<String> unwanted = detailed.stream().filter(groupId -> !wanted.contains(groupId)).toList();
    for (String groupId : unwanted) {
      detailed.remove(groupId);
      shown.put(groupId, shown.get(groupId).withoutDetails());
    }
    if (!unwanted.isEmpty()) {
      rebuild();
    }
    return wanted.stream()
        .filter(groupId -> shown.containsKey(groupId) && !detailed.contains(groupId))
        .toList();
  }

  void onTold(List<GroupStory.Told> groups) {
    for (GroupStory.Told group : groups) {
      String groupId = group.groupId();
      if (shown.containsKey(groupId) && group.story().isPresent()) {
        detailed.add(groupId);
        shown.put(
            groupId,
            GroupDetails.add(shown.get(groupId), groupId, group.story().get(), news(groupId)));
      }
    }
    rebuild();
  }

  private List<News> news(String groupId) {
    return coordinators.values().stream()
        .flatMap(groups -> Optional.ofNullable(groups.get(groupId)).stream())
        .flatMap(known -> known.news().stream())
        .map(event -> new News(event.timestampMs(), event.text()))
        .toList();
  }

  private void rebuild() {
    section = new HashMap<>(shown);
  }

  /** The whole section; the same object until something changes. */
  Map<String, ReportedGroup> section() {
    return section;
  }
}
