package io.gofka.dashboard.area.group;

import io.gofka.common.GroupType;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.FollowGroups.Followed;
import io.gofka.coordinator.group.message.FollowGroups.Part;
import io.gofka.coordinator.group.share.DescribeShareOffsets;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.StoryText;
import io.gofka.coordinator.group.story.Unowned;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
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
  private final Map<String, JsonObject> shown = new HashMap<>();
  private final Map<String, JsonObject> details = new HashMap<>();
  private final ShareStarts shares = new ShareStarts();
  private JsonObject section = new JsonObject();

  /** Takes over what has changed. */
  void onFollowed(List<Part> parts, ClusterImage image) {
    boolean changed = dropOthers(parts);
    for (Part part : parts) {
      Map<String, Followed> groups =
          coordinators.computeIfAbsent(part.coordinator(), another -> new HashMap<>());
      for (Followed group : part.changed()) {
        groups.put(group.groupId(), group);
        JsonObject next = show(group, image);
        if (group.type().equals(GroupType.SHARE.toString())) {
          next.put("positions", shares.of(group.groupId()));
        } else {
          shares.remove(group.groupId());
        }
        shown.put(group.groupId(), next);
        details.remove(group.groupId());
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
    details.remove(groupId);
    shares.remove(groupId);
  }

  /** See {@link ShareStarts#due}. */
  List<String> dueShareGroups(Set<String> watched, long nowMs) {
    return shares.due(watched, nowMs);
  }

  void onShareOffsets(List<DescribeShareOffsets.Result> results, long nowMs) {
    List<String> changed = shares.onAnswer(results, nowMs);
    for (String groupId : changed) {
      shown.put(groupId, shown.get(groupId).copy().put("positions", shares.of(groupId)));
    }
    if (!changed.isEmpty()) {
      rebuild();
    }
  }

  private static JsonObject show(Followed group, ClusterImage image) {
    JsonObject positions = new JsonObject();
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
              if (!positions.containsKey(topic)) {
                positions.put(topic, new JsonObject());
              }
              positions
                  .getJsonObject(topic)
                  .put(
                      String.valueOf(entry.getKey().partition()),
                      new JsonObject()
                          .put("offset", entry.getValue().offset())
                          .put("at", entry.getValue().timestampMs()));
            });
    JsonObject shown =
        new JsonObject()
            .put("type", group.type())
            .put("state", group.state())
            .put("protocol", group.protocolType())
            .put("members", group.members())
            .put("positions", positions);
    Unowned unowned = group.unowned();
    if (!unowned.isEmpty()) {
      GroupType type = GroupType.valueOf(group.type().toUpperCase(Locale.ROOT));
      shown.put(
          "unowned",
          new JsonObject()
              .put("count", unowned.count())
              .put("text", StoryText.unowned(type, unowned)));
    }
    return shown;
  }

  /** Those of these groups that are here and whose details have to be asked for. */
  List<String> missingDetails(Set<String> wanted) {
    boolean fewer = details.keySet().retainAll(wanted);
    if (fewer) {
      rebuild();
    }
    return wanted.stream()
        .filter(groupId -> shown.containsKey(groupId) && !details.containsKey(groupId))
        .toList();
  }

  void onTold(List<GroupStory.Told> groups) {
    for (GroupStory.Told group : groups) {
      String groupId = group.groupId();
      if (shown.containsKey(groupId) && group.story().isPresent()) {
        details.put(
            groupId, GroupDetails.of(groupId, group.story().get()).put("news", news(groupId)));
      }
    }
    rebuild();
  }

  private JsonArray news(String groupId) {
    JsonArray news = new JsonArray();
    coordinators.values().stream()
        .flatMap(groups -> Optional.ofNullable(groups.get(groupId)).stream())
        .flatMap(known -> known.news().stream())
        .forEach(
            event ->
                news.add(
                    new JsonObject().put("at", event.timestampMs()).put("text", event.text())));
    return news;
  }

  private void rebuild() {
    JsonObject next = new JsonObject();
    shown.forEach(
        (groupId, group) -> {
          JsonObject more = details.get(groupId);
          next.put(groupId, more == null ? group : group.copy().mergeIn(more));
        });
    section = next;
  }

  /** The whole section; the same object until something changes. */
  JsonObject section() {
    return section;
  }
}
