package io.gofka.dashboard.area.group;

import io.gofka.broker.api.group.HistoryJson;
import io.gofka.common.ClientName;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.Numbers;
import io.gofka.coordinator.group.story.Observed.Assigned;
import io.gofka.coordinator.group.story.Observed.Member;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.dashboard.report.ReportedGroup.News;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a node reports of a group whose page is open: its members and its history. */
final class GroupDetails {
  /** Topics or subtopologies that one member's line names. */
  private static final int MAX_IN_LINE = 4;

  private GroupDetails() {}

  static ReportedGroup add(ReportedGroup group, String groupId, GroupStory story, List<News> news) {
    Map<String, ReportedGroup.Member> who = new LinkedHashMap<>();
    story.members().stream()
        .sorted(Comparator.comparing(member -> member.who().memberId()))
        .forEach(member -> who.put(member.who().memberId(), member(story.type(), member)));
    return group.withDetails(
        who,
        story.namedTopics().stream().sorted().toList(),
        HistoryJson.of(groupId, story, true),
        news);
  }

  private static ReportedGroup.Member member(GroupType type, Member member) {
    Map<String, List<Integer>> partitions = new LinkedHashMap<>();
    member
        .owned()
        .partitions()
        .forEach((topic, numbers) -> partitions.put(topic, numbers.stream().sorted().toList()));
    String has = line(member.owned());
    String target = line(member.target());
    return new ReportedGroup.Member(
        ClientName.shown(member.who().clientId()),
        member.who().host(),
        member.who().instanceId(),
        partitions,
        has,
        type == GroupType.CLASSIC ? Optional.empty() : Optional.of(member.epoch()),
        target.equals(has) ? Optional.empty() : Optional.of(target));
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
