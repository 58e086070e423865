package io.gofka.dashboard.area.group;

import io.gofka.common.TopicPartition;
import io.gofka.dashboard.area.group.GroupLag.PartitionLag;
import io.gofka.dashboard.report.ReportedGroup;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The members of a group: what people call them, and how far each of them is behind. */
final class Members {
  /** The members that are furthest behind are shown first. */
  private static final int MAX_SHOWN = 50;

  private static final int ID_END = 4;

  private record Member(
      String id, String name, ReportedGroup.Member who, long records, long behindMs) {}

  record Shown(
      String has,
      Optional<String> target,
      Optional<Integer> epoch,
      String name,
      String client,
      String host,
      int partitions,
      Optional<Long> records,
      Optional<Double> behind) {}

  private final Map<TopicPartition, String> names = new HashMap<>();
  private final Map<TopicPartition, Integer> readers = new HashMap<>();
  private List<Member> furthestBehind;

  private Members() {}

  /**
   * @param who as the coordinator reports it
   */
  static Members of(Map<String, ReportedGroup.Member> who, GroupLag group) {
    Members members = new Members();
    Map<String, Integer> uses = new HashMap<>();
    who.values().forEach(one -> uses.merge(callName(one), 1, Integer::sum));
    members.furthestBehind =
        who.entrySet().stream()
            .map(
                one -> {
                  ReportedGroup.Member about = one.getValue();
                  String name = callName(about);
                  return members.add(
                      one.getKey(),
                      uses.get(name) == 1 ? name : name + " …" + end(one.getKey()),
                      about,
                      group);
                })
            .sorted(Comparator.comparingLong(Member::behindMs).reversed())
            .limit(MAX_SHOWN)
            .toList();
    return members;
  }

  /** Its fixed name, if it has one, or the name of its client. */
  private static String callName(ReportedGroup.Member member) {
    return member.instance().isEmpty() ? member.client() : member.instance();
  }

  private static String end(String memberId) {
    return memberId.substring(Math.max(0, memberId.length() - ID_END));
  }

  private Member add(String id, String name, ReportedGroup.Member about, GroupLag group) {
    long records = 0;
    long behindMs = 0;
    for (Map.Entry<String, List<Integer>> topic : about.partitions().entrySet()) {
      for (int number : topic.getValue()) {
        TopicPartition partition = new TopicPartition(topic.getKey(), number);
        names.putIfAbsent(partition, name);
        readers.merge(partition, 1, Integer::sum);
        PartitionLag lag = group.partitions().get(partition);
        if (lag != null) {
          records += lag.records();
          behindMs = Math.max(behindMs, lag.behindMs());
        }
      }
    }
    return new Member(id, name, about, records, behindMs);
  }

  private static Shown shown(Member member, GroupLag group, boolean withTarget) {
    ReportedGroup.Member who = member.who;
    return new Shown(
        who.has(),
        who.target().filter(target -> withTarget),
        who.epoch(),
        member.name,
        who.client(),
        who.host(),
        who.partitions().values().stream().mapToInt(List::size).sum(),
        GroupFigures.records(group, member.records),
        GroupFigures.age(group, GroupFigures.seconds(member.behindMs)));
  }

  /** All partitions that a member has. */
  Set<TopicPartition> assigned() {
    return names.keySet();
  }

  /** Who reads the partition; empty when nobody does. In a share group, several members can. */
  String nameOf(TopicPartition partition) {
    int count = readers.getOrDefault(partition, 0);
    return count > 1 ? count + " members" : names.getOrDefault(partition, "");
  }

  /** By member id. */
  Map<String, Shown> shown(GroupLag group, boolean withTargets) {
    Map<String, Shown> shown = new LinkedHashMap<>();
    furthestBehind.forEach(member -> shown.put(member.id, shown(member, group, withTargets)));
    return shown;
  }
}
