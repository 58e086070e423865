package io.gofka.coordinator.group.story;

import io.gofka.common.GroupType;
import io.gofka.common.WarningInterval;
import io.gofka.coordinator.runtime.Deadlines;
import io.gofka.coordinator.runtime.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Writes the stories of the groups of one partition of {@code __consumer_offsets}, and finds the
 * subscribed partitions that no member owns. Groups are known by their ids, so a story continues
 * when a group changes its protocol.
 *
 * <p>Confined to the coordinator's thread, without I/O or clock. Heartbeats cost nothing here: the
 * assignments are read when a rebalance ends, once more a little later, and when the number of
 * subscribed partitions changes.
 */
public final class Stories {
  /**
   * Partitions are checked this long after a rebalance or a change of topics. Until then it is
   * normal that some have no owner, for example between the two rounds of a cooperative rebalance.
   */
  public static final long SETTLED_GRACE_MS = 10_000;

  /** The same after the begin of a rebalance that doesn't end. */
  public static final long UNSETTLED_GRACE_MS = 60_000;

  private static final class Tracked {
    private final Deque<StoryStore.Kept> finished = new ArrayDeque<>(1);

    /** The members at the end of the last rebalance. */
    private List<Observed.Member> settled = List.of();

    private Optional<OpenRebalance> open = Optional.empty();
    private Unowned unowned = Unowned.NONE;

    /** The topics at the last check, and a hash of their numbers of partitions. */
    private Set<String> topics = Set.of();

    private long topicsHash;

    /** Members with different rights get different failures, and each check may warn. */
    private final WarningInterval failureChecks = new WarningInterval(SETTLED_GRACE_MS);
  }

  private final StoryStore store;
  private final ToIntFunction<String> numPartitions;
  private final Function<String, Optional<Observed>> groups;
  private final Consumer<String> changed;
  private final Map<String, Tracked> tracked = new TreeMap<>();
  private final Deadlines<String> checks = new Deadlines<>();
  private OptionalLong topicsCheckMs = OptionalLong.empty();

  /**
   * @param numPartitions of a topic; 0 if it doesn't exist
   * @param groups finds a group by its id
   * @param changed gets the id of a group about which there is something new to tell
   */
  public Stories(
      StoryStore store,
      ToIntFunction<String> numPartitions,
      Function<String, Optional<Observed>> groups,
      Consumer<String> changed) {
    this.store = store;
    this.numPartitions = numPartitions;
    this.groups = groups;
    this.changed = changed;
  }

  // ---- what groups report

  /** To be called for each group of the log, before it reports anything else. */
  public void onLoaded(Step<?> step, String groupId) {
    List<Observed.Member> members = groups.apply(groupId).map(Observed::members).orElse(List.of());
    if (!members.isEmpty()) {
      track(groupId).settled = members;
      checks.arm(groupId, step.nowMs() + SETTLED_GRACE_MS);
    }
  }

  /** Begins a rebalance, or adds a cause to the one that is under way. */
  public void onCause(Step<?> step, String groupId, Cause cause) {
    Tracked group = track(groupId);
    if (group.open.isEmpty()) {
      group.open = Optional.of(new OpenRebalance(step.moment()));
      checks.arm(groupId, step.nowMs() + UNSETTLED_GRACE_MS);
    }
    group.open.get().onCause(step.nowMs(), cause);
    changed.accept(groupId);
  }

  /**
   * The group has stopped waiting for a member: it has done its part, or was removed.
   *
   * @param sinceMs when the wait began; the begin of the rebalance counts if that is later
   */
  public void onAwaited(Step<?> step, String groupId, Who who, long sinceMs) {
    open(groupId).ifPresent(open -> open.onAwaited(who, sinceMs, step.nowMs()));
    changed.accept(groupId);
  }

  /** Every member has its assignment, or there is none left. Ignored without a cause before. */
  public void onSettled(Step<?> step, String groupId) {
    Optional<OpenRebalance> open = open(groupId);
    Optional<Observed> observed = groups.apply(groupId);
    if (open.isEmpty() || observed.isEmpty()) {
      return;
    }
    Tracked group = track(groupId);
    List<Observed.Member> members = observed.get().members();
    Optional<Moves> moves =
        observed.get().knowsAssignments()
            ? Optional.of(Moves.between(group.settled, members))
            : Optional.empty();
    Rebalance story =
        open.get().story(observed.get(), step.nowMs(), group.settled.size(), members.size(), moves);
    store.add(group.finished, story);
    group.settled = members;
    group.open = Optional.empty();
    step.report(name(groupId, story.type()) + " " + StoryText.line(story));
    changed.accept(groupId);
    if (members.isEmpty() || !group.unowned.isEmpty()) {
      check(step, groupId); // Good news need no grace.
    }
    if (members.isEmpty()) {
      checks.cancel(groupId);
    } else {
      checks.arm(groupId, step.nowMs() + SETTLED_GRACE_MS);
    }
  }

  public void onDeleted(String groupId) {
    Tracked group = tracked.remove(groupId);
    if (group != null) {
      store.dropAll(group.finished);
      checks.cancel(groupId);
    }
  }

  /**
   * Groups can also end without a deletion, for example when a join replaces an empty one and
   * fails.
   */
  public void dropVanished() {
    tracked.keySet().stream()
        .filter(id -> groups.apply(id).isEmpty())
        .toList()
        .forEach(this::onDeleted);
  }

  private Tracked track(String groupId) {
    return tracked.computeIfAbsent(groupId, first -> new Tracked());
  }

  private Optional<OpenRebalance> open(String groupId) {
    return Optional.ofNullable(tracked.get(groupId)).flatMap(group -> group.open);
  }

  private static String name(String groupId, GroupType type) {
    return "Group " + Cause.printable(groupId, Numbers.MAX_TOPIC_LENGTH) + " (" + type + ")";
  }

  // ---- partitions without an owner

  /** Topics may have come, gone or grown. */
  public void onTopicsChanged(Step<?> step) {
    if (topicsCheckMs.isEmpty() && !tracked.isEmpty()) {
      topicsCheckMs = OptionalLong.of(step.nowMs() + SETTLED_GRACE_MS / 2);
    }
  }

  /** {@link Observed#failedCreation} has changed. */
  public void onFailedCreation(Step<?> step, String groupId) {
    if (track(groupId).failureChecks.tryBegin(step.nowMs())) {
      check(step, groupId);
    } else {
      checks.arm(groupId, step.nowMs() + SETTLED_GRACE_MS);
    }
  }

  public OptionalLong nextDeadlineMs() {
    return Deadlines.earliest(checks.next(), topicsCheckMs);
  }

  public void onTick(Step<?> step) {
    if (topicsCheckMs.isPresent() && step.nowMs() >= topicsCheckMs.getAsLong()) {
      topicsCheckMs = OptionalLong.empty();
      tracked.forEach(
          (groupId, group) -> {
            if (group.open.isEmpty() && group.topicsHash != hash(group.topics)) {
              group.topicsHash = hash(group.topics);
              checks.arm(groupId, step.nowMs() + SETTLED_GRACE_MS);
            }
          });
    }
    for (String groupId : checks.pollAllDue(step.nowMs())) {
      check(step, groupId);
      if (open(groupId).isPresent()) {
        checks.arm(groupId, step.nowMs() + SETTLED_GRACE_MS);
      }
    }
  }

  private long hash(Set<String> topics) {
    long hash = 0;
    for (String topic : topics) {
      hash += (2L * topic.hashCode() + 1) * numPartitions.applyAsInt(topic);
    }
    return hash;
  }

  private void check(Step<?> step, String groupId) {
    Optional<Observed> found = groups.apply(groupId);
    if (found.isEmpty()) {
      onDeleted(groupId);
      return;
    }
    Observed observed = found.get();
    Tracked group = track(groupId);
    List<Observed.Member> members = observed.members();
    boolean known = !members.isEmpty() && observed.knowsAssignments();
    group.topics = known ? Set.copyOf(observed.topics()) : Set.of();
    group.topicsHash = hash(group.topics);
    Observed.Patterns patterns = observed.patterns();
    if (patterns.searching()) {
      // A search that finds nothing causes no rebalance, and so no further check.
      checks.arm(groupId, step.nowMs() + SETTLED_GRACE_MS);
    }
    Unowned unowned =
        known
            ? Unowned.find(observed.wanted(numPartitions), members)
                .withUnmatched(patterns.unmatched())
                .withFailedCreation(observed.failedCreation())
            : Unowned.NONE;
    if (unowned.equals(group.unowned)) {
      return;
    }
    group.unowned = unowned;
    changed.accept(groupId);
    String name = name(groupId, observed.groupType());
    if (!unowned.isEmpty()) {
      step.warn(
          name
              + " does not read all that it subscribes to: "
              + StoryText.unowned(observed.groupType(), unowned)
              + (group.open.isPresent() ? "; its rebalance has not ended" : ""));
    } else if (known) {
      step.report(name + " has an owner for every subscribed partition again");
    }
  }

  // ---- questions

  public Unowned unowned(String groupId) {
    Tracked group = tracked.get(groupId);
    return group == null ? Unowned.NONE : group.unowned;
  }

  public MeasureGroups.Measured measure(String groupId, String type, String state) {
    Optional<OpenRebalance> open = open(groupId);
    OptionalLong since =
        open.isEmpty() ? OptionalLong.empty() : OptionalLong.of(open.get().began().timestampMs());
    return new MeasureGroups.Measured(groupId, type, state, unowned(groupId), since);
  }

  /** The group must exist; it may be one of which there are only offsets. */
  public GroupStory tell(String groupId, String state, long nowMs) {
    Tracked group = tracked.getOrDefault(groupId, new Tracked());
    Optional<Observed> observed = groups.apply(groupId);
    List<Observed.Member> members = observed.map(Observed::members).orElse(List.of());
    List<Rebalance> finished = new ArrayList<>();
    group.finished.descendingIterator().forEachRemaining(kept -> finished.add(kept.story()));
    return new GroupStory(
        observed.map(Observed::groupType).orElse(GroupType.CLASSIC),
        state,
        observed.map(Observed::epoch).orElse(0),
        members,
        observed.map(Observed::topics).orElse(Set.of()),
        group.unowned,
        observed.flatMap(
            now ->
                group.open.map(
                    open ->
                        open.story(
                            now, nowMs, group.settled.size(), members.size(), Optional.empty()))),
        finished);
  }
}
