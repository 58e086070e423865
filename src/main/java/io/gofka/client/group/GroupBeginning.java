package io.gofka.client.group;

import io.gofka.client.connection.TopicLayout;
import io.gofka.client.group.GroupOffsets.Committed;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.value.Place;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Where a group begins. All members must agree on that, also when some of them crash meanwhile.
 *
 * <p>For most positions, such as {@code earliest()}, the records themselves say it, and each member
 * looks where it needs to. But {@code latest()} and {@code ago(…)} depend on the moment: they mean
 * the one at which the group begins with its subscription. A partition that was there then begins
 * at that place, which is committed before anything is read. A partition that is added later, alone
 * or with a topic, is read from its beginning.
 *
 * <p>The group has begun once each partition has an offset, or is known to be added later. From
 * then on, all commits carry a {@link BeginningMark} that says so, and every partition without an
 * offset is one that was added. Without a mark, a member knows that of the partitions which it has
 * seen come, and of those that {@link AddedPartitions} finds. The first offsets are committed by
 *
 * <ol>
 *   <li>a member before it joins, which the coordinator accepts only while the group has no
 *       members;
 *   <li>else a classic group's leader, if it is of this client. It assigns no topic that lacks
 *       first offsets, commits them after the rebalance, and joins again. Its assignments say that
 *       partitions without an offset were added;
 *   <li>else each member for its own partitions.
 * </ol>
 */
final class GroupBeginning {
  private static final Identity NO_MEMBER = new Identity("", -1);

  /** How often a member asks whether other members have committed the missing offsets. */
  private static final long SURVEY_INTERVAL_MS = 5_000;

  private final Place place;
  private final String begunMark;
  private final BeginningAccess cluster;

  /** The topics when this member started; null before it has seen them. */
  private Map<String, TopicLayout> atStart;

  /** Partitions that are read from their beginning if they have no offset. */
  private final Set<TopicPartition> added = new HashSet<>();

  private boolean hasBegun;
  private long nextSurveyMs = Long.MIN_VALUE;

  GroupBeginning(Place place, Subscription subscription, BeginningAccess cluster) {
    this.place = place;
    this.begunMark = BeginningMark.begun(subscription);
    this.cluster = cluster;
  }

  boolean dependsOnMoment() {
    return place instanceof Place.Latest || place instanceof Place.Ago;
  }

  /** Whether no partition can lack a first offset. */
  private boolean isSettled() {
    return hasBegun || !dependsOnMoment();
  }

  /** What is stored with the offsets that are committed now. */
  String metadata(long nowMs) {
    if (!dependsOnMoment()) {
      return "";
    }
    if (!hasBegun && nowMs >= nextSurveyMs) {
      nextSurveyMs = nowMs + SURVEY_INTERVAL_MS;
      survey().onFailure(unknown -> {}); // Asked again with a later commit.
    }
    return hasBegun ? begunMark : BeginningMark.BEGINNING;
  }

  // ---- before joining

  /** Commits the first offsets. Fails with UNKNOWN_MEMBER_ID when the group has members. */
  Future<Void> beginBeforeJoining() {
    if (isSettled()) {
      return Future.succeededFuture();
    }
    return survey()
        .compose(
            survey ->
                new AddedPartitions(cluster, survey, lacking(survey))
                    .find()
                    .compose(
                        found -> {
                          added.addAll(found);
                          List<TopicPartition> missing = survey.withoutOffset();
                          // Waiting for a leader would hold back all other partitions.
                          return missing.stream().allMatch(survey::hasLeader)
                              ? commitFirst(NO_MEMBER, missing).mapEmpty()
                              : Future.succeededFuture();
                        }));
  }

  // ---- the leader

  /** The topics that can't be assigned yet. */
  Future<Set<String>> withoutOffsets() {
    return isSettled()
        ? Future.succeededFuture(Set.of())
        : survey()
            .map(
                survey ->
                    lacking(survey).stream()
                        .map(TopicPartition::topic)
                        .collect(Collectors.toSet()));
  }

  /**
   * Commits where the group begins in these topics. Fails when another rebalance has begun.
   *
   * @param leavesOut whether partitions that have no leader now are left out: they are read from
   *     their beginning later
   */
  Future<Void> begin(Identity leader, Set<String> names, boolean leavesOut) {
    return survey()
        .compose(
            survey -> {
              List<TopicPartition> partitions = new ArrayList<>();
              for (TopicPartition each : lacking(survey)) {
                if (names.contains(each.topic())) {
                  (leavesOut && !survey.hasLeader(each) ? added : partitions).add(each);
                }
              }
              return commitFirst(leader, partitions).mapEmpty();
            });
  }

  // ---- every member

  /**
   * Where to begin in partitions for which the group has no offset. Those that are missing in the
   * answer have to be asked for again.
   *
   * @param areAdded whether the leader has said that these were added later
   */
  Future<Map<TopicPartition, StartingPoint>> find(
      Identity member, Collection<TopicPartition> partitions, boolean areAdded) {
    if (!dependsOnMoment()) {
      return lookUp(partitions, place);
    }
    if (areAdded) {
      added.addAll(partitions);
    }
    return commitFirst(member, partitions)
        .compose(
            points ->
                hasBegun || points.isEmpty()
                    ? Future.succeededFuture(points)
                    // Of members that begin at the same time, the last one sees all offsets.
                    : survey().otherwiseEmpty().map(points));
  }

  /** Where to go on after records were deleted that the group had not read yet. */
  Place afterDeletion() {
    return dependsOnMoment() ? new Place.Earliest() : place;
  }

  /**
   * The place is looked up before the survey. So it is older than any offset that another member
   * commits meanwhile, and a late commit of it skips nothing.
   */
  private Future<Map<TopicPartition, StartingPoint>> commitFirst(
      Identity member, Collection<TopicPartition> partitions) {
    if (hasBegun || partitions.isEmpty()) {
      return lookUp(partitions, new Place.Earliest())
          .compose(points -> commit(member, points, true).map(points));
    }
    return lookUp(partitions, place)
        .compose(atPlace -> survey().compose(survey -> commitFirst(member, atPlace, survey)));
  }

  private Future<Map<TopicPartition, StartingPoint>> commitFirst(
      Identity member, Map<TopicPartition, StartingPoint> atPlace, Survey survey) {
    Set<TopicPartition> lacking = new HashSet<>(lacking(survey));
    Map<TopicPartition, StartingPoint> points = new HashMap<>(atPlace);
    points.keySet().retainAll(new HashSet<>(survey.withoutOffset()));
    boolean isComplete = points.keySet().containsAll(lacking);
    return lookUp(
            points.keySet().stream().filter(each -> !lacking.contains(each)).toList(),
            new Place.Earliest())
        .compose(
            starts -> {
              points.putAll(starts);
              return commit(member, points, isComplete);
            })
        .map(
            committed -> {
              hasBegun |= isComplete;
              return points;
            });
  }

  private Future<Map<TopicPartition, StartingPoint>> lookUp(
      Collection<TopicPartition> partitions, Place where) {
    return partitions.isEmpty()
        ? Future.succeededFuture(Map.of())
        : cluster.find(partitions, where);
  }

  /**
   * @param isComplete whether the group has begun once all of them are stored
   */
  private Future<Void> commit(
      Identity member, Map<TopicPartition, StartingPoint> points, boolean isComplete) {
    List<TopicPartition> partitions = points.keySet().stream().sorted().toList();
    Future<Void> committed = Future.succeededFuture();
    for (int i = 0; i < partitions.size(); i += CommitQueue.MAX_OFFSETS) {
      int end = Math.min(i + CommitQueue.MAX_OFFSETS, partitions.size());
      Map<TopicPartition, StartingPoint> part =
          partitions.subList(i, end).stream().collect(Collectors.toMap(each -> each, points::get));
      String mark = isComplete && end == partitions.size() ? begunMark : BeginningMark.BEGINNING;
      committed = committed.compose(before -> cluster.commit(member, part, mark));
    }
    return committed;
  }

  // ---- what is known

  /** The group has these offsets. A member that goes on at one must not erase its mark. */
  void onCommitted(Collection<Committed> offsets) {
    hasBegun |= offsets.stream().anyMatch(each -> each.metadata().contains(begunMark));
  }

  /** Topics first: an offset that was marked before a partition was added can't be missed then. */
  private Future<Survey> survey() {
    return cluster
        .topics()
        .compose(
            topics -> {
              atStart = atStart == null ? new HashMap<>(topics) : atStart;
              atStart.keySet().retainAll(topics.keySet());
              return topics.isEmpty()
                  ? Future.succeededFuture(new Survey(topics, Map.of()))
                  : cluster
                      .offsets(Survey.partitions(topics))
                      .map(offsets -> new Survey(topics, offsets));
            })
        .map(
            survey -> {
              onCommitted(survey.offsets().values());
              hasBegun |= lacking(survey).isEmpty();
              return survey;
            });
  }

  /** The partitions that were there before the group, and have no offset. */
  private List<TopicPartition> lacking(Survey survey) {
    if (hasBegun) {
      return List.of();
    }
    Set<String> begunTopics =
        survey.offsets().entrySet().stream()
            .filter(each -> BeginningMark.isBegun(each.getValue().metadata()))
            .map(each -> each.getKey().topic())
            .collect(Collectors.toSet());
    return survey.withoutOffset().stream()
        .filter(each -> !added.contains(each) && !begunTopics.contains(each.topic()))
        .filter(each -> wasThereAtStart(each, survey.topics().get(each.topic())))
        .toList();
  }

  private boolean wasThereAtStart(TopicPartition partition, TopicLayout now) {
    TopicLayout then = atStart.get(partition.topic());
    return then != null
        && then.id().equals(now.id())
        && partition.partition() < then.partitions().size();
  }
}
