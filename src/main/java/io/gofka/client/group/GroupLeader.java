package io.gofka.client.group;

import io.gofka.client.group.MemberEffect.Plan;
import io.gofka.client.group.assign.Subscriber;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What a member does for the whole group while it leads it: shares partitions, watches topics. */
final class GroupLeader {
  private final SubscribedTopics topics;
  private final GroupBeginning beginning;

  private final PlannedTopics planned = new PlannedTopics();

  GroupLeader(SubscribedTopics topics, GroupBeginning beginning) {
    this.topics = topics;
    this.beginning = beginning;
  }

  /** Computes the assignment of all members, from the partitions that there are now. */
  Future<Planned> plan(Plan plan) {
    return partitionCounts(plan)
        .compose(
            counts ->
                beginning
                    .withoutOffsets()
                    .map(later -> Sharing.share(plan, counts, later, this::isSettled)));
  }

  /** The same by an assignor that the member has brought. */
  Future<Planned> plan(Plan plan, OwnAssignor assignor) {
    return partitionCounts(plan).map(counts -> Sharing.share(plan, counts, assignor));
  }

  private Future<Map<String, Integer>> partitionCounts(Plan plan) {
    return topics.partitionCounts(topicsOf(plan.members())).onSuccess(planned::onPlanned);
  }

  /** Whether members may read these partitions from their beginning if they have no offset. */
  private boolean isSettled(Collection<TopicPartition> partitions) {
    return beginning.dependsOnMoment()
        && partitions.stream().map(TopicPartition::topic).allMatch(topics::contains);
  }

  private static Set<String> topicsOf(List<Subscriber> members) {
    Set<String> all = new TreeSet<>();
    members.forEach(member -> all.addAll(member.topics()));
    return all;
  }

  /**
   * Why the group must be rebalanced, in words; empty when its topics are as they were.
   *
   * @param members none when this member doesn't lead
   */
  Future<Optional<String>> findChange(List<Subscriber> members) {
    if (members.isEmpty()) {
      return Future.succeededFuture(Optional.empty());
    }
    return topics.partitionCounts(topicsOf(members)).map(planned::change);
  }

  /**
   * The same for a member that doesn't know what its assignment was computed of.
   *
   * @param then the {@link TopicsChecksum} of that time
   * @param own the topics to which this member subscribes
   */
  Future<Optional<String>> findChange(String then, List<Subscriber> members, Set<String> own) {
    return topics
        .partitionCounts(members.isEmpty() ? own : topicsOf(members))
        .map(
            counts -> {
              planned.onPlanned(counts);
              return TopicsChecksum.of(counts).equals(then)
                  ? Optional.empty()
                  : Optional.of("topics have changed while this member was away");
            });
  }
}
