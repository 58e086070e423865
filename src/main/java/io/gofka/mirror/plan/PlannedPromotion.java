package io.gofka.mirror.plan;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.plan.MirrorPlan.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks whether topics can be promoted without loss: the source has had no writes for ten seconds,
 * no transaction is open, the groups have no members, and everything is here.
 *
 * <p>Its owner reads both clusters, carries out the steps of their {@link MirrorPlan}, and asks
 * again until its own deadline. Confined to one thread, without I/O or clock.
 */
public final class PlannedPromotion {
  public static final long QUIET_MS = 10_000;

  /** Of each kind of reason, so many are told. */
  private static final int MAX_TOLD = 5;

  /** These problems hold up no promotion. */
  private static final Set<Kind> NOTES =
      Set.of(
          Kind.SETTINGS_OMITTED,
          Kind.GROUP_SETTINGS_OMITTED,
          Kind.TOPICS_LEFT_OUT,
          Kind.OFFSET_AHEAD,
          Kind.USER_GROUPS_EMPTY);

  /** Where a partition of the source ends. The last stable offset is read after the other. */
  public record End(long highWatermark, long lastStableOffset) {}

  /**
   * @param askedMs monotonic, before the first request
   * @param answeredMs monotonic, after the last answer
   */
  public record Ends(Listing<Map<TopicPartition, End>> offsets, long askedMs, long answeredMs) {}

  public sealed interface Verdict {}

  /**
   * These topics can go to ENDING. There are none if all that are asked for have got there.
   *
   * @param groups how many have the source's offsets in them
   * @param differences are not waited for, since a group may have moved already
   */
  public record Ready(List<UUID> topicIds, int groups, List<Difference> differences)
      implements Verdict {}

  /** A group's offsets in both clusters; -1 for none. */
  public record Difference(String group, TopicPartition partition, long here, long source) {}

  public record Waiting(List<String> reasons) implements Verdict {}

  /** Waiting doesn't help. */
  public record Refused(List<String> reasons) implements Verdict {}

  private enum Reason {
    REFUSAL,
    UNREADABLE,
    WRITES,
    TRANSACTION,
    MEMBERS,
    RECORDS,
    STEP
  }

  /** The source's end of a partition, and by when it was there. */
  private record Seen(long highWatermark, long sinceMs) {}

  private final Predicate<String> isAsked;
  private final Map<TopicIdPartition, Seen> seen = new HashMap<>();
  private final Map<Reason, List<String>> reasons = new TreeMap<>();

  /**
   * @param isAsked whether the topic with this name is to be promoted
   */
  public PlannedPromotion(Predicate<String> isAsked) {
    this.isAsked = isAsked;
  }

  /**
   * @param ends read before the source's view, which confirms that they are of the same topics
   * @param timestampMs wall clock
   */
  public Verdict onViews(
      MirrorImage mirror,
      Ends ends,
      Listing<SourceView> source,
      LocalView local,
      long timestampMs) {
    reasons.clear();
    Map<String, TopicImage> topics = copyingTopics(mirror, local);
    MirrorPlan plan = MirrorPlan.of(mirror, source, local, timestampMs);
    plan.steps().forEach(this::check);
    plan.problems().forEach(this::check);
    if (plan.problems().stream().noneMatch(problem -> problem.kind() == Kind.PAUSED)) {
      checkGroups(new MirrorSelection(mirror), source.value().orElseThrow(), topics.keySet());
      if (ends.offsets().value().isEmpty()) {
        add(Reason.UNREADABLE, "The source's offsets can't be read: %s", ends.offsets().failure());
      } else {
        topics.values().forEach(topic -> checkRecords(topic, ends, local, timestampMs));
      }
    }
    if (reasons.containsKey(Reason.REFUSAL)) {
      return new Refused(told(reasons.get(Reason.REFUSAL)).toList());
    }
    return reasons.isEmpty()
        ? ready(topics, source.value().orElseThrow(), local)
        : new Waiting(reasons.values().stream().flatMap(PlannedPromotion::told).toList());
  }

  private static Ready ready(Map<String, TopicImage> topics, SourceView source, LocalView local) {
    Map<String, GroupView> there = all(source.groups(), source.shareGroups().groups());
    Map<String, GroupView> here = all(local.groups(), local.shareGroups());
    Set<String> groups = new TreeSet<>(there.keySet());
    groups.addAll(here.keySet());
    List<Difference> differences = new ArrayList<>();
    int equal = 0;
    for (String group : groups) {
      GroupView original = there.getOrDefault(group, GroupView.NONE);
      GroupView own = here.getOrDefault(group, GroupView.NONE);
      Set<TopicPartition> partitions = new TreeSet<>(original.offsets().keySet());
      partitions.addAll(own.offsets().keySet());
      partitions.removeIf(
          at ->
              !topics.containsKey(at.topic())
                  || at.partition() >= topics.get(at.topic()).partitions().size());
      int before = differences.size();
      for (TopicPartition at : partitions) {
        long end =
            local.progress().get(topics.get(at.topic()).partition(at.partition())).highWatermark();
        if (own.offset(at) != original.offset(at)
            && own.offset(at) != Math.min(original.offset(at), end)) {
          differences.add(new Difference(group, at, own.offset(at), original.offset(at)));
        }
      }
      equal += !partitions.isEmpty() && differences.size() == before ? 1 : 0;
    }
    return new Ready(topics.values().stream().map(TopicImage::id).toList(), equal, differences);
  }

  /** Groups of all kinds, sorted by name. */
  private static Map<String, GroupView> all(
      Listing<Map<String, GroupView>> groups, Listing<Map<String, GroupView>> shareGroups) {
    Map<String, GroupView> all = new TreeMap<>(groups.value().orElse(Map.of()));
    shareGroups.value().ifPresent(all::putAll);
    return all;
  }

  private Map<String, TopicImage> copyingTopics(MirrorImage mirror, LocalView local) {
    Map<String, TopicImage> topics = new TreeMap<>();
    for (MirroredTopicImage mirrored : local.image().mirrors().topicsOf(mirror.name())) {
      TopicImage topic = local.image().topic(mirrored.topicId()).orElseThrow();
      if (mirrored.state() == State.STOPPED) {
        refuseStopped(topic.name(), mirrored.detail());
      } else if (mirrored.state() == State.COPYING && isAsked.test(topic.name())) {
        topics.put(topic.name(), topic);
        if (mirrored.unsure()) {
          refuseUnsure(topic.name());
        }
      }
    }
    return topics;
  }

  private void refuseStopped(String topic, String detail) {
    String sentences = "Topic %s is stopped (%s). Promote it with --force, or delete it here.";
    addFor(topic, Reason.REFUSAL, sentences, topic, detail);
  }

  private void refuseUnsure(String topic) {
    String sentences = "Topic %s may have missed deletions. Run gofka mirror verify first.";
    addFor(topic, Reason.REFUSAL, sentences, topic);
  }

  private void check(Step step) {
    switch (step) {
      case Step.StopTopic stop -> refuseStopped(stop.topic(), stop.detail());
      case Step.MarkUnsure mark -> refuseUnsure(mark.topic());
      case Step.CreateTopic create ->
          addFor(create.topic(), Reason.STEP, "Topic %s is not here yet.", create.topic());
      case Step.AddPartitions add ->
          addFor(
              add.topic(), Reason.STEP, "Topic %s has more partitions at the source.", add.topic());
      case Step.SetSettings set ->
          addFor(
              set.topic(), Reason.STEP, "Topic %s has other settings at the source.", set.topic());
      case Step.CommitOffsets commit
          when commit.offsets().keySet().stream().anyMatch(each -> isAsked.test(each.topic())) ->
          add(Reason.STEP, "The offsets of group %s are not here yet.", commit.group());
      case Step.SetStartOffsets set -> {
        String sentence = "The start offsets of share group %s in %s are not here yet.";
        addFor(set.topic(), Reason.STEP, sentence, set.group(), set.topic());
      }
      case Step.ChangeAcls _ -> add(Reason.STEP, "The source's ACLs are not here yet.");
      case Step.CommitOffsets _, Step.SetCompleteAt _, Step.SetGroupSetting _ -> {}
    }
  }

  private void check(MirrorPlan.Problem problem) {
    boolean applies = problem.topic().isEmpty() || isAsked.test(problem.topic());
    boolean stays = problem.kind() == Kind.NAME_TAKEN || problem.kind() == Kind.OFFSET_REFUSED;
    if (applies && !NOTES.contains(problem.kind())) {
      add(stays ? Reason.REFUSAL : Reason.UNREADABLE, "%s", problem.message());
    }
  }

  private void checkGroups(MirrorSelection selection, SourceView source, Set<String> topics) {
    for (var entry : all(source.groups(), source.shareGroups().groups()).entrySet()) {
      GroupView group = entry.getValue();
      Stream<String> committed = group.offsets().keySet().stream().map(TopicPartition::topic);
      if (group.members() > 0
          && selection.hasGroup(entry.getKey())
          && Stream.concat(group.topics().stream(), committed).anyMatch(topics::contains)) {
        add(Reason.MEMBERS, "Group %s has members at the source.", entry.getKey());
      }
    }
  }

  private void checkRecords(TopicImage topic, Ends ends, LocalView local, long timestampMs) {
    boolean quiet = true;
    for (int i = 0; i < topic.partitions().size(); i++) {
      TopicPartition name = new TopicPartition(topic.name(), i);
      End end = ends.offsets().value().orElseThrow().get(name);
      LocalView.Progress here = local.progress().get(topic.partition(i));
      if (end == null || here == null) {
        String where = end == null ? "at the source" : "here";
        add(Reason.UNREADABLE, "The leader of %s %s has not answered.", name, where);
        continue;
      }
      Seen last =
          seen.merge(
              topic.partition(i),
              new Seen(end.highWatermark, ends.answeredMs),
              (before, now) -> before.highWatermark == now.highWatermark ? before : now);
      quiet &= ends.askedMs - last.sinceMs >= QUIET_MS && end.lastStableOffset <= end.highWatermark;
      if (end.lastStableOffset < end.highWatermark) {
        String sentence = "A transaction is open in %s at the source, from offset %,d.";
        add(Reason.TRANSACTION, sentence, name, end.lastStableOffset);
      }
      // The end here is read later, so it may be past the one of a source that is written to.
      if (here.highWatermark() < end.highWatermark
          || (quiet && here.highWatermark() > end.highWatermark)) {
        String sentence = "%s ends at offset %,d here, and at %,d at the source.";
        add(Reason.RECORDS, sentence, name, here.highWatermark(), end.highWatermark);
      } else if (here.completeAtMs().orElse(0) < timestampMs - QUIET_MS) {
        // Equal ends say nothing about a source that has lost records and got as many new ones.
        String sentence = "The leader of %s here has not fetched from the source for %d s.";
        add(Reason.RECORDS, sentence, name, QUIET_MS / 1_000);
      }
    }
    if (!quiet) {
      String sentence = "Topic %s has not been seen without writes at the source for %d s.";
      add(Reason.WRITES, sentence, topic.name(), QUIET_MS / 1_000);
    }
  }

  private void addFor(String topic, Reason reason, String sentence, Object... values) {
    if (isAsked.test(topic)) {
      add(reason, sentence, values);
    }
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation's library is no dependency.
  private void add(Reason reason, String sentence, Object... values) {
    reasons
        .computeIfAbsent(reason, none -> new ArrayList<>())
        .add(String.format(Locale.ROOT, sentence, values));
  }

  private static Stream<String> told(List<String> all) {
    int more = all.size() - MAX_TOLD;
    String rest = String.format(Locale.ROOT, "There are %,d more of this kind.", more);
    return more > 1 ? Stream.concat(all.stream().limit(MAX_TOLD), Stream.of(rest)) : all.stream();
  }
}
