package io.gofka.dashboard.area.group;

import io.gofka.broker.api.group.HistoryJson;
import io.gofka.common.ClientName;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.Observed.Member;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.dashboard.report.ReportedGroup.News;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a node reports of a group whose page is open: its members and its history. */
final class GroupDetails {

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
    String has = ReportedGroup.Member.line(member.owned().numbers());
    String target = ReportedGroup.Member.line(member.target().numbers());
    return new ReportedGroup.Member(
        ClientName.shown(member.who().clientId()),
        member.who().host(),
        member.who().instanceId(),
        partitions,
        has,
        type == GroupType.CLASSIC ? Optional.empty() : Optional.of(member.epoch()),
        target.equals(has) ? Optional.empty() : Optional.of(target));
  }
}
