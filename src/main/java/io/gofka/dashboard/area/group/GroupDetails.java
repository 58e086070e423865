package io.gofka.dashboard.area.group;

import io.gofka.broker.api.group.HistoryJson;
import io.gofka.common.ClientName;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.Numbers;
import io.gofka.coordinator.group.story.Observed.Assigned;
import io.gofka.coordinator.group.story.Observed.Member;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a node reports of a group whose page is open: its members and its history. */
final class GroupDetails {
  /** Topics or subtopologies that one member's line names. */
  private static final int MAX_IN_LINE = 4;

  private GroupDetails() {}

  static JsonObject of(String groupId, GroupStory story) {
    JsonObject who = new JsonObject();
    story.members().stream()
        .sorted(Comparator.comparing(member -> member.who().memberId()))
        .forEach(member -> who.put(member.who().memberId(), member(story.type(), member)));
    return new JsonObject()
        .put("who", who)
        .put("named", new JsonArray(story.namedTopics().stream().sorted().toList()))
        .put("history", HistoryJson.of(groupId, story, true));
  }

  private static JsonObject member(GroupType type, Member member) {
    JsonObject partitions = new JsonObject();
    member
        .owned()
        .partitions()
        .forEach(
            (topic, numbers) ->
                partitions.put(topic, new JsonArray(numbers.stream().sorted().toList())));
    String has = line(member.owned());
    String target = line(member.target());
    JsonObject shown =
        new JsonObject()
            .put("client", ClientName.shown(member.who().clientId()))
            .put("host", member.who().host())
            .put("instance", member.who().instanceId())
            .put("partitions", partitions)
            .put("has", has);
    if (type != GroupType.CLASSIC) {
      shown.put("epoch", member.epoch());
    }
    return target.equals(has) ? shown : shown.put("target", target);
  }

  private static String line(Assigned assigned) {
    Map<String, Collection<Integer>> numbers = new TreeMap<>(assigned.numbers());
    numbers.values().removeIf(Collection::isEmpty);
    return numbers.entrySet().stream()
            .limit(MAX_IN_LINE)
            .map(topic -> Numbers.of(topic.getKey(), topic.getValue()).text())
            .collect(Collectors.joining(", "))
        + (numbers.size() > MAX_IN_LINE ? ", ..." : "");
  }
}
