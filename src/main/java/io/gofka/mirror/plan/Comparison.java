package io.gofka.mirror.plan;

import io.gofka.client.admin.GroupWithOffsets;
import io.gofka.common.GroupType;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.common.Words;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.decision.MirrorOwnership;
import io.gofka.metadata.decision.TopicNames;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.plan.GroupView.Offset;
import io.gofka.mirror.plan.MirrorPlan.Kind;
import io.gofka.mirror.plan.MirrorPlan.Problem;
import io.gofka.platform.config.BrokerGroupKeys;
import io.gofka.platform.config.BrokerSaslKeys;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.platform.security.ResourceType;
import io.gofka.platform.security.acl.Acl;
import io.gofka.platform.security.acl.Permission;
import io.gofka.platform.security.group.EmptyGroups;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Computes one {@link MirrorPlan}. */
final class Comparison {
  private static final long MIN_STORE_INTERVAL_MS = 60_000;

  /** How often {@code completeAt} is stored in the time after which a topic is unsure. */
  private static final int STORES_PER_RETENTION = 4;

  /** The controller adds at most 10,000 at once. The next plans add the others. */
  private static final int MAX_NEW_PARTITIONS = 5_000;

  private final MirrorImage mirror;
  private final MirrorSelection selection;
  private final LocalView local;
  private final ClusterImage image;
  private final long timestampMs;
  private final boolean renewsOffsets;
  private final List<Step> steps = new ArrayList<>();
  private final List<Problem> problems = new ArrayList<>();

  /** The COPYING topics that are still the same at the source, so that its offsets fit them. */
  private final Map<String, TopicImage> confirmed = new HashMap<>();

  /** The settings that these have at the source. */
  private final Map<String, Map<String, String>> sourceSettings = new HashMap<>();

  /** The topics that the source compacts. A copy that is tiered lacks that policy. */
  private final Set<String> compactedAtSource = new HashSet<>();

  /** The confirmed topics that have all of the source's partitions. */
  private final Set<String> withAllPartitions = new HashSet<>();

  /** The topics that the steps create; the next round copies their offsets. */
  private final Set<String> created = new HashSet<>();

  private OptionalInt copiedGroups = OptionalInt.empty();

  Comparison(MirrorImage mirror, LocalView local, long timestampMs, boolean renewsOffsets) {
    this.renewsOffsets = renewsOffsets;
    this.mirror = mirror;
    this.selection = new MirrorSelection(mirror);
    this.local = local;
    this.image = local.image();
    this.timestampMs = timestampMs;
  }

  MirrorPlan with(Listing<SourceView> answer) {
    List<MirroredTopicImage> copying =
        image.mirrors().topicsOf(mirror.name()).stream()
            .filter(topic -> topic.state() == MirroredTopicImage.State.COPYING)
            .collect(Collectors.toCollection(ArrayList::new));
    read(answer, Kind.PAUSED, "", "The source " + mirror.source())
        .filter(this::isSameCluster)
        .ifPresent(
            source -> {
              copying.removeIf(topic -> !follow(topic, source));
              new TreeMap<>(source.topics()).forEach(this::maybeCreate);
              copyGroups(source);
              if (mirror.acls()) {
                copyAcls(source.acls());
              }
            });
    copying.stream().filter(topic -> !topic.unsure()).forEach(this::checkCompleteness);
    return new MirrorPlan(
        mirror.version(), List.copyOf(steps), List.copyOf(problems), copiedGroups);
  }

  private boolean isSameCluster(SourceView source) {
    boolean same = source.clusterId().equals(mirror.sourceClusterId());
    if (!same) {
      String message =
          "%s belongs to cluster %s, but the mirror copies cluster %s. Give it an address of that cluster."
              .formatted(mirror.source(), source.clusterId(), mirror.sourceClusterId());
      problems.add(new Problem(Kind.PAUSED, "", message));
    }
    return same;
  }

  private <T> Optional<T> read(Listing<T> listing, Kind kind, String name, String what) {
    if (listing.value().isEmpty()) {
      problems.add(new Problem(kind, name, what + " can't be read: " + listing.failure()));
    }
    return listing.value();
  }

  private <T> Optional<T> readOfTopic(Listing<T> listing, String topic, String what) {
    return read(listing, Kind.TOPIC_UNREADABLE, topic, what + " " + topic + " at the source");
  }

  // ---- Topics

  /** Returns false if the topic is stopped. */
  private boolean follow(MirroredTopicImage mirrored, SourceView source) {
    TopicImage here = image.topic(mirrored.topicId()).orElseThrow();
    String name = here.name();
    if (!source.topics().containsKey(name)) {
      steps.add(new Step.StopTopic(name, here.id(), "It was deleted at the source"));
      return false;
    }
    Optional<SourceView.Topic> there = readOfTopic(source.topics().get(name), name, "Topic");
    Optional<String> recreation =
        there.flatMap(it -> it.recreation(mirrored.sourceTopicId(), here.partitions().size()));
    if (recreation.isPresent()) {
      String detail = "It was created again at the source: " + recreation.get();
      steps.add(new Step.StopTopic(name, here.id(), detail));
      return false;
    }
    there.ifPresent(topic -> adjust(here, topic));
    return true;
  }

  private void adjust(TopicImage here, SourceView.Topic there) {
    String name = here.name();
    confirmed.put(name, here);
    if (there.partitions() > here.partitions().size()) {
      int partitions = Math.min(there.partitions(), here.partitions().size() + MAX_NEW_PARTITIONS);
      steps.add(new Step.AddPartitions(name, here.id(), partitions));
    } else {
      withAllPartitions.add(name);
    }
    readOfTopic(there.settings(), name, "The settings of topic")
        .ifPresent(
            source -> {
              MirroredSettings wanted = settings(name, source);
              sourceSettings.put(name, wanted.overrides());
              if (source.effective().getOrDefault("cleanup.policy", "").contains("compact")) {
                compactedAtSource.add(name);
              }
              Map<String, String> current = image.overrides(ConfigResource.topic(name));
              Map<String, String> set = new TreeMap<>(wanted.overrides());
              set.entrySet().removeIf(each -> each.getValue().equals(current.get(each.getKey())));
              Set<String> removed = wanted.surplus(current);
              if (!set.isEmpty() || !removed.isEmpty()) {
                steps.add(new Step.SetSettings(name, here.id(), set, removed));
              }
              // A step of its own: a controller of 0.5.0 refuses it.
              Map<String, String> stricter =
                  stricter(source, here.partitions().getFirst().replicationFactor());
              stricter.keySet().removeIf(key -> MirrorOwnership.hasOwnValue(current, key));
              if (!stricter.isEmpty()) {
                steps.add(new Step.SetSettings(name, here.id(), stricter, Set.of()));
              }
            });
  }

  private Map<String, String> stricter(SourceView.Settings source, int replicas) {
    return StricterSettings.of(source.effective(), local.config(), replicas);
  }

  private MirroredSettings settings(String topic, SourceView.Settings source) {
    MirroredSettings settings = MirroredSettings.of(topic, source, local);
    if (source.effective().isEmpty()) {
      String sentences =
          "The source doesn't tell its settings, so all records are kept here. Set cleanup.policy and retention.ms after the promotion.";
      report(Kind.SETTINGS_OMITTED, topic, sentences);
    } else if (!settings.omitted().isEmpty()) {
      String message =
          "Topic %s is copied without settings that Gofka doesn't accept: %s."
              .formatted(topic, String.join(", ", settings.omitted()));
      problems.add(new Problem(Kind.SETTINGS_OMITTED, topic, message));
    }
    return settings;
  }

  private void maybeCreate(String name, Listing<SourceView.Topic> listed) {
    Optional<TopicImage> existing = image.topic(name);
    boolean isOurs =
        existing
            .flatMap(topic -> image.mirrors().topic(topic.id()))
            .filter(topic -> topic.mirror().equals(mirror.name()))
            .isPresent();
    if (isOurs || !selection.hasTopic(name)) {
      return;
    }
    Optional<String> taken =
        existing.map(TopicImage::name).or(() -> TopicNames.colliding(name, image.topicsByName()));
    if (taken.isPresent()) {
      String message =
          "Topic %s is not copied, because topic %s exists here. Delete that, or exclude the name."
              .formatted(name, taken.get());
      if (name.equals(TopicImage.SCHEMAS)) {
        message +=
            " This cluster's schemas are in it; the source's ids are unknown here, or mean other schemas.";
      }
      problems.add(new Problem(Kind.NAME_TAKEN, name, message));
    } else {
      readOfTopic(listed, name, "Topic").ifPresent(there -> create(name, there));
    }
  }

  /** Never without its settings: the default retention could delete what the source keeps. */
  private void create(String name, SourceView.Topic there) {
    int replicas = Math.max(1, Math.min(there.replicas(), image.brokers().size()));
    int partitions = Math.min(there.partitions(), MAX_NEW_PARTITIONS);
    readOfTopic(there.settings(), name, "The settings of topic")
        .map(source -> firstOverrides(name, source, replicas))
        .map(set -> new Step.CreateTopic(name, there.id(), partitions, replicas, set))
        .ifPresent(
            step -> {
              steps.add(step);
              created.add(name);
            });
  }

  private Map<String, String> firstOverrides(
      String name, SourceView.Settings source, int replicas) {
    Map<String, String> overrides = new TreeMap<>(settings(name, source).overrides());
    overrides.putAll(stricter(source, replicas));
    return overrides;
  }

  /**
   * The stored time decides whether a topic is unsure: that it is complete again says nothing about
   * the tombstones that the source has cleaned in between. The time is stored for every topic,
   * because any can become compacted. It is stored too rarely to judge a retention of less than
   * four minutes: the partitions' leaders do that.
   */
  private void checkCompleteness(MirroredTopicImage mirrored) {
    TopicImage here = image.topic(mirrored.topicId()).orElseThrow();
    Map<String, String> current = image.overrides(ConfigResource.topic(here.name()));
    TopicConfig before = TopicConfig.of(local.config(), current);
    TopicConfig after =
        TopicConfig.of(local.config(), sourceSettings.getOrDefault(here.name(), current));
    long retentionMs =
        Math.max(
            STORES_PER_RETENTION * MIN_STORE_INTERVAL_MS,
            Math.min(
                before.get(TopicConfigs.DELETE_RETENTION_MS),
                after.get(TopicConfigs.DELETE_RETENTION_MS)));
    boolean sourceCompacts = compactedAtSource.contains(here.name());
    // Leaders have judged what they copied by the old settings.
    boolean expiresSooner =
        sourceCompacts
            && after.get(TopicConfigs.DELETE_RETENTION_MS)
                < before.get(TopicConfigs.DELETE_RETENTION_MS);
    long allowedMs = expiresSooner ? after.get(TopicConfigs.DELETE_RETENTION_MS) : retentionMs;
    boolean isEmpty = isEmpty(here);
    long completeAtMs = isEmpty ? timestampMs : reportedCompleteAtMs(here);
    if (!isEmpty
        && (before.compacts() || sourceCompacts)
        && timestampMs - mirrored.completeAtMs() > allowedMs) {
      // If only the new settings were stored, the next plan would have no reason for the mark.
      steps.removeIf(
          it ->
              expiresSooner
                  && it instanceof Step.SetSettings set
                  && set.topicId().equals(here.id()));
      steps.add(new Step.MarkUnsure(here.name(), here.id()));
    } else if (completeAtMs - mirrored.completeAtMs() >= retentionMs / STORES_PER_RETENTION) {
      steps.add(new Step.SetCompleteAt(here.name(), here.id(), completeAtMs));
    }
  }

  /**
   * A copy that hasn't begun has missed no deletion. While a replica is out of sync, there may be
   * records above the high watermark.
   */
  private boolean isEmpty(TopicImage topic) {
    for (int i = 0; i < topic.partitions().size(); i++) {
      LocalView.Progress progress = local.progress().get(topic.partition(i));
      var partition = topic.partitions().get(i);
      if (progress == null
          || progress.highWatermark() > 0
          || partition.isr().size() < partition.replicas().size()) {
        return false;
      }
    }
    return true;
  }

  /** The earliest time of all the source's partitions; 0 if one of them has none. */
  private long reportedCompleteAtMs(TopicImage topic) {
    boolean isKnown =
        withAllPartitions.contains(topic.name()) && sourceSettings.containsKey(topic.name());
    long earliestMs = isKnown ? timestampMs : 0;
    for (int i = 0; i < topic.partitions().size(); i++) {
      LocalView.Progress progress = local.progress().get(topic.partition(i));
      earliestMs = Math.min(earliestMs, progress == null ? 0 : progress.completeAtMs().orElse(0));
    }
    return earliestMs;
  }

  // ---- Groups

  private void copyGroups(SourceView source) {
    OptionalInt committing = copyOffsets(GroupType.CONSUMER, source.groups(), local.groups());
    ShareGroupsView shares = source.shareGroups();
    // If the other groups can't be listed, the same cause usually fails this list too.
    OptionalInt sharing =
        committing.isEmpty() || shares.equals(ShareGroupsView.NONE)
            ? OptionalInt.empty()
            : copyOffsets(GroupType.SHARE, shares.groups(), local.shareGroups());
    copiedGroups = committing.stream().map(count -> count + sharing.orElse(0)).findAny();
    new TreeMap<>(shares.groups().value().orElse(Map.of()))
        .forEach((name, group) -> copySettings(name, group, shares.settings().get(name)));
    reportChangelogs(source);
  }

  /**
   * Returns how many groups have an offset of the source afterwards; empty if a list has failed.
   */
  private OptionalInt copyOffsets(
      GroupType type,
      Listing<Map<String, GroupView>> atSource,
      Listing<Map<String, GroupView>> own) {
    String groups = type == GroupType.SHARE ? "share groups" : "groups";
    var there = read(atSource, Kind.GROUPS_UNREADABLE, "", "The source's " + groups);
    var here = read(own, Kind.GROUPS_UNREADABLE, "", "This cluster's " + groups);
    if (there.isEmpty() || here.isEmpty()) {
      return OptionalInt.empty();
    }
    if (!atSource.failure().isEmpty()) {
      String message = "Some of the source's groups can't be read: " + atSource.failure();
      var problem = new Problem(Kind.GROUPS_UNREADABLE, "", message);
      if (!problems.contains(problem)) {
        problems.add(problem);
      }
    }
    int copied = 0;
    for (var entry : new TreeMap<>(there.get()).entrySet()) {
      String name = entry.getKey();
      if (!selection.hasGroup(name)) {
        continue;
      }
      if (!entry.getValue().failure().isEmpty()) {
        String sentences =
            "Group %s can't be read at the source: %s. Give the mirror's user Describe on it, or leave it out with --groups.";
        report(Kind.GROUPS_UNREADABLE, "", sentences, name, entry.getValue().failure());
      } else if (type == GroupType.SHARE
          && !image.featureLevels().containsKey(Features.SHARE_VERSION)) {
        String sentences =
            "Group %s is a share group, and share groups are switched off here. Run `kafka-features.sh upgrade --feature share.version=1`, or leave the group out with --groups.";
        refuseGroup(name, entry.getValue(), sentences);
      } else if (type == GroupType.SHARE
          && local.groups().value().orElse(Map.of()).containsKey(name)) {
        String sentences =
            "Group %s is a share group at the source, but not here. Delete it here, or leave it out with --groups.";
        refuseGroup(name, entry.getValue(), sentences);
      } else if (copyOffsets(
              type, name, entry.getValue(), here.get().getOrDefault(name, GroupView.NONE))
          || entry.getValue().offsets().keySet().stream()
              .anyMatch(it -> created.contains(it.topic()))) {
        copied++;
      }
    }
    return OptionalInt.of(copied);
  }

  private void refuseGroup(String name, GroupView there, String sentences) {
    topicsOf(there).stream()
        .filter(confirmed::containsKey)
        .forEach(topic -> report(Kind.OFFSET_REFUSED, topic, sentences, name));
  }

  private static SortedSet<String> topicsOf(GroupView group) {
    SortedSet<String> topics = new TreeSet<>(group.topics());
    group.offsets().keySet().forEach(partition -> topics.add(partition.topic()));
    return topics;
  }

  /**
   * Settings decide where a share group begins without a start offset, and whether it gets aborted
   * records. None is removed, because it may have been set for this cluster. A group that has moved
   * keeps its settings.
   */
  private void copySettings(String group, GroupView there, Listing<Map<String, String>> settings) {
    SortedSet<String> topics = topicsOf(there);
    GroupView here =
        local.shareGroups().value().orElse(Map.of()).getOrDefault(group, GroupView.NONE);
    boolean hasMoved =
        here.members() > 0
            || (topics.isEmpty()
                ? confirmed.isEmpty()
                : topics.stream().noneMatch(confirmed::containsKey));
    if (hasMoved || !there.failure().isEmpty()) {
      return;
    }
    if (settings.value().isEmpty()) {
      String sentences =
          "The settings of share group %s, such as share.isolation.level, aren't copied: %s. The mirror's user needs DescribeConfigs on the group.";
      report(Kind.GROUP_SETTINGS_OMITTED, "", sentences, group, settings.failure());
      return;
    }
    Map<String, String> current = image.overrides(ConfigResource.group(group));
    new TreeMap<>(settings.value().get())
        .forEach(
            (name, value) -> {
              if (!value.equals(current.get(name))) {
                steps.add(new Step.SetGroupSetting(group, name, value));
              }
            });
  }

  /** With its offsets and without its state, an application would go on with wrong results. */
  private void reportChangelogs(SourceView source) {
    Map<String, GroupView> groups = source.groups().value().orElse(Map.of());
    Map<String, List<String>> byApplication = new TreeMap<>();
    for (String topic : source.otherChangelogs()) {
      for (String name : TopicRoles.applications(groups.keySet(), List.of(topic))) {
        byApplication.computeIfAbsent(name, any -> new ArrayList<>()).add(topic);
      }
    }
    byApplication.forEach(
        (name, topics) -> {
          if (topicsOf(groups.get(name)).stream().anyMatch(confirmed::containsKey)) {
            String sentences =
                "Streams application %s gets its offsets, but not its state in %s. Select these topics, or leave the group out with --groups.";
            report(Kind.TOPICS_LEFT_OUT, "", sentences, name, Words.plainList(topics, 1));
          }
        });
  }

  /** Returns whether the group has an offset of the source afterwards. */
  private boolean copyOffsets(GroupType type, String group, GroupView there, GroupView here) {
    int maxMetadata = local.config().get(BrokerGroupKeys.OFFSET_METADATA_MAX_BYTES);
    Map<TopicIdPartition, Offset> commits = new LinkedHashMap<>();
    Set<String> ahead = new TreeSet<>();
    boolean hasEqual = false;
    // A group without members at the source may have moved, and read on here. A share group's start
    // offset doesn't show that: a member that only joins sets it to the end, by default.
    boolean mayHaveReadOn = type != GroupType.SHARE && there.members() == 0;
    for (var entry : new TreeMap<>(there.offsets()).entrySet()) {
      TopicPartition named = entry.getKey();
      TopicImage topic = confirmed.get(named.topic());
      TopicIdPartition partition = topic == null ? null : topic.partition(named.partition());
      long offset = entry.getValue().offset();
      boolean keepsItsOwn = here.members() > 0 && offset != GroupWithOffsets.PENDING;
      if (keepsItsOwn || partition == null || !local.progress().containsKey(partition)) {
        continue;
      }
      long highWatermark = local.progress().get(partition).highWatermark();
      Offset wanted = new Offset(Math.min(offset, highWatermark), entry.getValue().metadata());
      Offset current = here.offsets().get(named);
      if (offset == GroupWithOffsets.PENDING) {
        String sentence =
            "A transaction at the source is about to change the offset of group %s in %s.";
        report(Kind.GROUPS_UNREADABLE, named.topic(), sentence, group, named);
      } else if (current != null && current.offset() > wanted.offset() && mayHaveReadOn) {
        if (current.offset() > offset && ahead.add(named.topic())) {
          String sentences =
              "Group %s keeps its offset %,d in %s, which is %,d at the source. To get the source's offsets, delete the group here.";
          report(
              Kind.OFFSET_AHEAD, named.topic(), sentences, group, current.offset(), named, offset);
        }
      } else if (wanted.equals(current) && (!renewsOffsets || type == GroupType.SHARE)) {
        hasEqual = true;
      } else if (wanted.metadata().length() <= maxMetadata) {
        commits.put(partition, wanted);
      } else {
        String sentences =
            "The offset of group %s in %s has %s characters of metadata. Raise offset.metadata.max.bytes, which is %s.";
        report(
            Kind.OFFSET_REFUSED,
            named.topic(),
            sentences,
            group,
            named,
            wanted.metadata().length(),
            maxMetadata);
      }
    }
    if (type == GroupType.SHARE) {
      setStartOffsets(group, commits);
    } else if (!commits.isEmpty()) {
      steps.add(new Step.CommitOffsets(group, commits, here.offsets()));
    }
    return hasEqual || !commits.isEmpty();
  }

  private void setStartOffsets(String group, Map<TopicIdPartition, Offset> starts) {
    Map<String, Map<Integer, Long>> byTopic = new TreeMap<>();
    starts.forEach(
        (at, start) ->
            byTopic
                .computeIfAbsent(at.topic(), any -> new TreeMap<>())
                .put(at.partition(), start.offset()));
    byTopic.forEach(
        (topic, offsets) ->
            steps.add(new Step.SetStartOffsets(group, topic, confirmed.get(topic).id(), offsets)));
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation's library is no dependency.
  private void report(Kind kind, String topic, String sentences, Object... values) {
    problems.add(new Problem(kind, topic, String.format(Locale.ROOT, sentences, values)));
  }

  // ---- ACLs

  private void copyAcls(Listing<List<Acl>> source) {
    String sentences =
        "ACLs are not copied, because %s. Correct that, or switch them off with --no-acls.";
    if (!local.config().hasAuthorizer()) {
      report(Kind.ACLS_UNREADABLE, "", sentences, "this cluster has no authorizer.class.name");
    } else if (source.value().isEmpty()) {
      report(
          Kind.ACLS_UNREADABLE,
          "",
          sentences,
          "the source's can't be read (" + source.failure() + ")");
    } else {
      Predicate<Acl> isCopied = copiedAcls();
      Set<Acl> there = source.value().get().stream().filter(isCopied).collect(Collectors.toSet());
      Set<Acl> here =
          image.acls().values().stream()
              .map(AclImage::acl)
              .filter(isCopied)
              .collect(Collectors.toSet());
      if (!there.equals(here)) {
        steps.add(
            new Step.ChangeAcls(
                without(there, here, Permission.DENY), without(here, there, Permission.ALLOW)));
      }
      reportEmptyUserGroups(there);
    }
  }

  /**
   * Members aren't copied: a group can also have rights on this cluster itself, which the source
   * must not give away.
   */
  private void reportEmptyUserGroups(Set<Acl> copied) {
    List<String> denied =
        copied.stream()
            .filter(acl -> acl.permission() == Permission.DENY && acl.principal().isGroup())
            .map(acl -> acl.principal().name())
            .toList();
    if (denied.isEmpty() || BrokerSaslKeys.hasGroupsClaim(local.config())) {
      return;
    }
    SortedSet<String> empty = EmptyGroups.among(denied, image.groupsByUser());
    if (!empty.isEmpty()) {
      report(
          Kind.USER_GROUPS_EMPTY,
          "",
          "The copied ACLs that deny the user group %s apply to nobody here, because members are"
              + " not copied. Add them with 'gofka user-groups add', or set login.oauth.groups_claim.",
          Words.plainList(empty, 1));
    }
  }

  /**
   * Applications that have moved must keep their rights when they lose them at the source. Their
   * groups and transactional ids aren't known, so from the first promotion on, only the ACLs of
   * topics that are still copied follow the source.
   */
  private Predicate<Acl> copiedAcls() {
    NavigableSet<String> promoted = new TreeSet<>(mirror.exclusions());
    NavigableSet<String> copied = new TreeSet<>(created);
    for (MirroredTopicImage topic : image.mirrors().topicsOf(mirror.name())) {
      boolean hasEnded = topic.state() == MirroredTopicImage.State.ENDING || !topic.isReadOnly();
      (hasEnded ? promoted : copied).add(image.topic(topic.topicId()).orElseThrow().name());
    }
    return promoted.isEmpty()
        ? acl -> MirrorSelection.hasAclsOf(acl.type().code())
        : acl -> acl.type() == ResourceType.TOPIC && covers(acl, copied) && !covers(acl, promoted);
  }

  private static boolean covers(Acl acl, NavigableSet<String> topics) {
    String candidate = topics.ceiling(acl.name().equals(Acl.WILDCARD) ? "" : acl.name());
    return candidate != null && acl.covers(candidate);
  }

  private static List<Acl> without(Set<Acl> acls, Set<Acl> others, Permission first) {
    return acls.stream()
        .filter(acl -> !others.contains(acl))
        .sorted(
            Comparator.comparing((Acl acl) -> acl.permission() != first)
                .thenComparing(Acl::toString))
        .toList();
  }
}
