package io.gofka.coordinator.group.consumer;

import static io.gofka.platform.config.ModernGroupKeys.GROUP_CONSUMER_ASSIGNORS;
import static io.gofka.platform.config.ModernGroupKeys.GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.assign.Assignor;
import io.gofka.coordinator.group.assign.RangeAssignor;
import io.gofka.coordinator.group.assign.UniformAssignor;
import io.gofka.coordinator.group.epoch.EpochGroup;
import io.gofka.coordinator.group.epoch.EpochObserved;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.epoch.Member;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.TopicInputs;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.story.Observed;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.group.table.HeapSizes;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Step;
import io.gofka.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One consumer group: each partition of the subscribed topics belongs to at most one member. */
public final class ConsumerGroup extends EpochGroup<ConsumerProfile, PartitionId> {
  private static final Map<String, Assignor> ASSIGNORS =
      Map.of("uniform", new UniformAssignor(), "range", new RangeAssignor());

  private final Map<String, SortedSet<String>> matchesByRegex = new TreeMap<>();
  private final TopicPatterns patterns;

  /** Of all members; empty after a change, until it is needed. */
  private Optional<SortedSet<String>> subscribed = Optional.empty();

  ConsumerGroup(String groupId, GroupTable table, NewTopics newTopics) {
    super(GroupType.CONSUMER, groupId, table);
    this.patterns = new TopicPatterns(newTopics);
  }

  @Override
  protected void apply(EpochRecord record) {
    if (record instanceof RegexRecord regex) {
      regex
          .value()
          .ifPresentOrElse(
              matches -> matchesByRegex.put(regex.regex(), matches.topics()),
              () -> matchesByRegex.remove(regex.regex()));
    }
    if (record instanceof RegexRecord || record instanceof EpochRecord.ProfileRecord) {
      subscribed = Optional.empty();
    }
    super.apply(record);
  }

  MemberHeartbeat.Answer<PartitionId> heartbeat(
      Step<GroupRecord> step, ConsumerHeartbeat heartbeat) {
    if (isClassic(heartbeat.beat().memberId())) {
      throw new ApiException(
          ErrorCode.UNKNOWN_MEMBER_ID, "the member with this id uses the classic protocol");
    }
    if (heartbeat.beat().leaves()) {
      return leave(step, heartbeat.beat());
    }
    int epochBefore = groupEpoch();
    Member<ConsumerProfile, PartitionId> member = admit(step, heartbeat.beat(), heartbeat::profile);
    if (groupEpoch() != epochBefore) {
      dropUnusedRegexes(step);
    }
    member.profile().regex().ifPresent(regex -> search(step, regex, heartbeat.mayDescribe()));
    return reconcile(step, member, heartbeat.beat());
  }

  @Override
  public long heapBytes() {
    return super.heapBytes() + matchesByRegex.values().stream().mapToLong(HeapSizes::ofNames).sum();
  }

  // ---- subscriptions

  private void search(Step<GroupRecord> step, String regex, Predicate<String> mayDescribe) {
    ClusterImage image = table().image();
    SortedSet<String> known = matchesOf(regex);
    Optional<TopicPatterns.Found> found =
        patterns.search(
            regex,
            known,
            mayDescribe,
            image,
            step.nowMs(),
            config().broker().get(GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS));
    if (found.isEmpty() || found.get().topics().equals(known)) {
      return;
    }
    long moreBytes = HeapSizes.ofNames(found.get().topics()) - HeapSizes.ofNames(known);
    if (!step.tryAdmit("subscriptions", HeapUse.ofValues(moreBytes))) {
      patterns.forget(regex);
      return;
    }
    if (!found.get().complete()) {
      report(
          step,
          "only the first "
              + found.get().topics().size()
              + " topics that match "
              + regex
              + " are assigned; use a narrower pattern");
    }
    var matches =
        new RegexRecord.Matches(found.get().topics(), image.metadataOffset(), step.timestampMs());
    nextEpoch(
        step,
        new Cause(
            Cause.Kind.TOPICS_CHANGED,
            "",
            "",
            "",
            matches.topics().size() + " topics match " + regex),
        List.of(new RegexRecord(groupId(), regex, Optional.of(matches))));
  }

  private void dropUnusedRegexes(Step<GroupRecord> step) {
    Set<String> used = new HashSet<>();
    members().all().forEach(member -> member.profile().regex().ifPresent(used::add));
    patterns.retain(used);
    for (String regex : List.copyOf(matchesByRegex.keySet())) {
      if (!used.contains(regex)) {
        write(step, List.of(new RegexRecord(groupId(), regex, Optional.empty())));
      }
    }
  }

  private SortedSet<String> matchesOf(String regex) {
    return matchesByRegex.getOrDefault(regex, Collections.emptySortedSet());
  }

  private Stream<String> topicsOf(ConsumerProfile profile) {
    return Stream.concat(
        profile.topics().stream(),
        profile.regex().stream().flatMap(regex -> matchesOf(regex).stream()));
  }

  private SortedSet<String> subscribed() {
    if (subscribed.isEmpty()) {
      SortedSet<String> topics = new TreeSet<>();
      members().all().forEach(member -> topics.addAll(member.profile().topics()));
      matchesByRegex.values().forEach(matches -> topics.addAll(matches));
      subscribed = Optional.of(Collections.unmodifiableSortedSet(topics));
    }
    return subscribed.get();
  }

  @Override
  public Optional<Set<String>> subscribedTopics() {
    return Optional.of(subscribed());
  }

  /** Until a search has ended, any topic may turn out to be subscribed. */
  @Override
  public Optional<Set<String>> topicsInUse() {
    return patterns.isSearching() ? Optional.empty() : subscribedTopics();
  }

  @Override
  public Optional<Observed> observed() {
    return Optional.of(EpochObserved.ofPartitions(this, this::observePatterns));
  }

  private Observed.Patterns observePatterns() {
    SortedSet<String> unmatched = new TreeSet<>();
    members().all().stream()
        .flatMap(member -> member.profile().regex().stream())
        .filter(regex -> matchesOf(regex).isEmpty())
        .forEach(regex -> unmatched.add(regex));
    boolean searching = unmatched.removeIf(regex -> !patterns.hasEnded(regex));
    return new Observed.Patterns(unmatched, searching);
  }

  @Override
  protected boolean isWaiting(Member<ConsumerProfile, PartitionId> member) {
    return super.isWaiting(member)
        || member.profile().regex().filter(patterns::isSearching).isPresent();
  }

  @Override
  protected void onRemoved(Step<GroupRecord> step) {
    dropUnusedRegexes(step);
  }

  // ---- members of the classic protocol

  /**
   * A static member of the classic protocol doesn't tell when it stops, and can't wait for that.
   */
  @Override
  protected boolean mayReplace(
      Member<ConsumerProfile, PartitionId> former, ConsumerProfile successor) {
    return super.mayReplace(former, successor)
        || former.profile().classic().isPresent()
        || successor.classic().isPresent();
  }

  @Override
  protected int sessionTimeoutMs(Member<ConsumerProfile, PartitionId> member) {
    return member
        .profile()
        .classic()
        .map(ConsumerProfile.Classic::sessionTimeoutMs)
        .orElseGet(() -> super.sessionTimeoutMs(member));
  }

  /** The classic protocol has no STALE_MEMBER_EPOCH. */
  @Override
  public void onCommit(Step<GroupRecord> step, CommitOffsets commit) {
    if (isClassic(commit.memberId())) {
      checkCommitInTransaction(commit);
    } else {
      super.onCommit(step, commit);
    }
  }

  @Override
  protected boolean knowsEpochs(String memberId) {
    return !isClassic(memberId);
  }

  private boolean isClassic(String memberId) {
    return members().find(memberId).flatMap(member -> member.profile().classic()).isPresent();
  }

  // ---- assignment

  /** The one that most members ask for; of equals, the first in the broker's list. */
  String assignorName() {
    return electAssignor(new HashMap<>());
  }

  private boolean changesAssignor(ConsumerProfile before, ConsumerProfile after) {
    if (before.assignor().equals(after.assignor())) {
      return false;
    }
    Map<String, Integer> change = new HashMap<>();
    before.assignor().ifPresent(name -> change.put(name, -1));
    after.assignor().ifPresent(name -> change.put(name, 1));
    return !electAssignor(change).equals(assignorName());
  }

  /** Adds the members' votes to these votes. */
  private String electAssignor(Map<String, Integer> votes) {
    members()
        .all()
        .forEach(
            member ->
                member.profile().assignor().ifPresent(name -> votes.merge(name, 1, Integer::sum)));
    return Collections.max(
        config().broker().get(GROUP_CONSUMER_ASSIGNORS),
        Comparator.comparing(name -> votes.getOrDefault(name, 0)));
  }

  @Override
  protected Map<String, Set<PartitionId>> assign(ClusterImage image) {
    // Most members have the same subscription; they share one set of ids.
    Map<List<?>, SortedSet<UUID>> topicIds = new HashMap<>();
    List<Assignor.Subscriber> subscribers = new ArrayList<>();
    for (Member<ConsumerProfile, PartitionId> member : members().all()) {
      ConsumerProfile profile = member.profile();
      subscribers.add(
          new Assignor.Subscriber(
              member.memberId(),
              profile.client().instanceId(),
              profile.client().rackId(),
              topicIds.computeIfAbsent(
                  List.of(profile.topics(), profile.regex()),
                  first -> TopicInputs.ids(topicsOf(profile), image)),
              member.target()));
    }
    return ASSIGNORS.get(assignorName()).assign(subscribers, image);
  }

  @Override
  protected long inputHash(ClusterImage image) {
    return inputHash(subscribed(), members().all().stream().map(Member::profile), image);
  }

  /** Of a group with these members, which subscribe to these topics. */
  public static long inputHash(
      SortedSet<String> topics, Stream<ConsumerProfile> members, ClusterImage image) {
    boolean racks = members.anyMatch(member -> member.client().rackId().isPresent());
    return racks ? TopicInputs.hashWithRacks(topics, image) : TopicInputs.hash(topics, image);
  }

  @Override
  protected boolean changesAssignment(ConsumerProfile before, ConsumerProfile after) {
    return !before.topics().equals(after.topics())
        || !before.regex().equals(after.regex())
        || changesAssignor(before, after)
        || !before.client().rackId().equals(after.client().rackId());
  }

  @Override
  protected Set<PartitionId> wanted(Member<ConsumerProfile, PartitionId> member) {
    if (!needsTarget()) {
      return member.target();
    }
    Set<UUID> topicIds = TopicInputs.ids(topicsOf(member.profile()), table().image());
    return member.target().stream()
        .filter(partition -> topicIds.contains(partition.topicId()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  protected boolean isUnsubscribed(
      Member<ConsumerProfile, PartitionId> member, PartitionId partition) {
    ConsumerProfile profile = member.profile();
    return table()
        .image()
        .topic(partition.topicId())
        .filter(
            topic ->
                profile.topics().contains(topic.name())
                    || profile
                        .regex()
                        .filter(regex -> matchesOf(regex).contains(topic.name()))
                        .isPresent())
        .isEmpty();
  }

  @Override
  protected Object sourceOf(PartitionId partition) {
    return partition.topicId();
  }

  @Override
  protected Optional<PartitionId> unitOf(CommitOffsets.Offset offset) {
    return Optional.of(new PartitionId(offset.topicId(), offset.partition().partition()));
  }

  @Override
  public List<GroupRecord> tombstones() {
    List<GroupRecord> tombstones = new ArrayList<>();
    matchesByRegex
        .keySet()
        .forEach(regex -> tombstones.add(new RegexRecord(groupId(), regex, Optional.empty())));
    tombstones.addAll(super.tombstones());
    return tombstones;
  }
}
