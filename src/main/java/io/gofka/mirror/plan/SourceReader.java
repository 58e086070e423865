package io.gofka.mirror.plan;

import io.gofka.client.ConfigResource;
import io.gofka.client.Setting;
import io.gofka.client.admin.GroupWithOffsets;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.plan.PlannedPromotion.End;
import io.gofka.mirror.plan.PlannedPromotion.Ends;
import io.gofka.mirror.plan.SourceView.Settings;
import io.gofka.mirror.plan.SourceView.Topic;
import io.gofka.platform.security.acl.Acl;
import io.gofka.platform.security.acl.PatternType;
import io.gofka.platform.security.acl.Permission;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.TopicListing;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Reads the source of one version of a mirror. Its results never fail: what can't be read, within
 * the client's time-outs, is a failed {@link Listing}.
 */
public final class SourceReader {
  /** One request asks for the settings of so many topics. */
  private static final int SETTINGS_BATCH = 200;

  private static final int MAX_GROUP_SETTINGS_IN_FLIGHT = 16;

  private static final Listing<Settings> NO_SETTINGS = Listing.failed("the broker left them out");

  private final Tools source;
  private final MirrorImage mirror;
  private final MirrorSelection selection;

  public SourceReader(Tools source, MirrorImage mirror) {
    this.source = source;
    this.mirror = mirror;
    this.selection = new MirrorSelection(mirror);
  }

  /**
   * @param image that of the {@link LocalView}
   */
  public Uni<Listing<SourceView>> read(ClusterImage image) {
    return read(image, false);
  }

  /**
   * @param stable whether to look for transactions that are about to change group offsets. A group
   *     that always has one would never be copied.
   */
  public Uni<Listing<SourceView>> read(ClusterImage image, boolean stable) {
    List<Copied> copied = new ArrayList<>();
    for (MirroredTopicImage topic : image.mirrors().topicsOf(mirror.name())) {
      if (topic.state() == MirroredTopicImage.State.COPYING) {
        TopicImage here = image.topic(topic.topicId()).orElseThrow();
        copied.add(new Copied(here.name(), topic.sourceTopicId(), here.partitions().size()));
      }
    }
    return read(
        copied, image, sourceGroups(committing(source, stable), cause -> false), shareGroups());
  }

  private Uni<ShareGroupsView> shareGroups() {
    return sourceGroups(sharing(source), cause -> false)
        .chain(
            groups ->
                Multi.createFrom()
                    .iterable(groups.value().orElse(Map.of()).keySet())
                    .onItem()
                    .transformToUni(
                        name -> listing(ownSettings(name)).map(it -> Map.entry(name, it)))
                    .merge(MAX_GROUP_SETTINGS_IN_FLIGHT)
                    .collect()
                    .asMap(Map.Entry::getKey, Map.Entry::getValue)
                    .map(settings -> new ShareGroupsView(groups, settings)));
  }

  private Uni<Map<String, String>> ownSettings(String group) {
    return source
        .admin()
        .settings(ConfigResource.group(group))
        .map(
            all -> {
              Map<String, String> own = new HashMap<>();
              all.forEach(
                  (name, setting) ->
                      setting
                          .value()
                          .filter(value -> setting.source() == Setting.Source.OWN)
                          .ifPresent(value -> own.put(name, value)));
              return own;
            });
  }

  /**
   * For a copy outside a cluster. Earlier topics that the patterns don't select are left out. Waits
   * for coordinators that move, since the next round may be hours away.
   */
  public Uni<Listing<SourceView>> read(List<Copied> earlier) {
    return read(
        earlier.stream().filter(it -> selection.hasTopic(it.name)).toList(),
        ClusterImage.EMPTY,
        settledGroups(),
        Uni.createFrom().item(ShareGroupsView.NONE));
  }

  /** The groups that commit offsets. Waits for coordinators that move. */
  public Uni<Listing<Map<String, GroupView>>> settledGroups() {
    return settled(committing(source, false));
  }

  /** The share groups, with their start offsets. Waits for coordinators that move. */
  public Uni<Listing<Map<String, GroupView>>> settledShareGroups() {
    return settled(sharing(source));
  }

  /** Lists one kind of the selected groups, as {@code GroupAdmin.listWithOffsets} does. */
  private interface GroupQuestion {
    Uni<List<GroupWithOffsets>> ask(
        BiConsumer<String, ApiException> onRefused, BiPredicate<Integer, Throwable> skips);
  }

  private GroupQuestion committing(Tools cluster, boolean stable) {
    return (onRefused, skips) ->
        cluster.groups().listWithOffsets(selection::hasGroup, stable, onRefused, skips);
  }

  private GroupQuestion sharing(Tools cluster) {
    return (onRefused, skips) ->
        cluster.groups().listWithStartOffsets(selection::hasGroup, onRefused, skips);
  }

  /** The second reading keeps the other brokers' groups if the wait is in vain. */
  private static Uni<Listing<Map<String, GroupView>>> settled(GroupQuestion question) {
    return sourceGroups(question, SourceReader::isCoordinatorMoving)
        .chain(
            first ->
                first.failure().isEmpty()
                    ? Uni.createFrom().item(first)
                    : sourceGroups(question, cause -> false));
  }

  private static boolean isCoordinatorMoving(Throwable cause) {
    return cause instanceof ApiException refusal
        && (refusal.errorCode() == ErrorCode.NOT_COORDINATOR
            || refusal.errorCode() == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
  }

  private Uni<Listing<SourceView>> read(
      List<Copied> copied,
      ClusterImage image,
      Uni<Listing<Map<String, GroupView>>> groups,
      Uni<ShareGroupsView> shareGroups) {
    Uni<Listing<List<Acl>>> acls =
        mirror.acls()
            ? listing(source.acls().list().map(SourceReader::copied))
            : Uni.createFrom().item(Listing.failed("they were not asked for"));
    // The other calls try again for a minute before they tell that the source is gone.
    return listing(
        source
            .connect()
            .chain(() -> Uni.combine().all().unis(groups, acls, shareGroups).asTuple())
            .chain(
                first ->
                    view(first.getItem1(), first.getItem2(), copied, image)
                        .map(view -> view.with(first.getItem3()))));
  }

  private Uni<SourceView> view(
      Listing<Map<String, GroupView>> groups,
      Listing<List<Acl>> acls,
      List<Copied> copied,
      ClusterImage image) {
    return source
        .topics()
        .listing()
        .chain(
            listed ->
                topics(listed, copied)
                    .map(
                        it ->
                            new SourceView(
                                listed.clusterId(),
                                it,
                                groups,
                                acls,
                                otherChangelogs(listed, image),
                                ShareGroupsView.NONE)));
  }

  private List<String> otherChangelogs(TopicListing listed, ClusterImage image) {
    return listed.topics().keySet().stream()
        .filter(TopicRoles::isChangelog)
        .filter(name -> !selection.hasTopic(name) && image.topic(name).isEmpty())
        .sorted()
        .toList();
  }

  /**
   * A broker that fails is left to the next round, so that it holds up only its own groups.
   *
   * @param isAwaited tells the failures after which all brokers are asked again
   */
  private static Uni<Listing<Map<String, GroupView>>> sourceGroups(
      GroupQuestion question, Predicate<Throwable> isAwaited) {
    Set<String> failures = new TreeSet<>();
    BiPredicate<Integer, Throwable> skips =
        (broker, cause) -> {
          if (isAwaited.test(cause)) {
            return false;
          }
          failures.add((broker < 0 ? "" : "broker " + broker + ": ") + cause.getMessage());
          return true;
        };
    return groups(question, skips)
        .map(
            it -> failures.isEmpty() ? it : new Listing<>(it.value(), String.join("; ", failures)));
  }

  /**
   * All groups of this cluster that the mirror selects, or a failure. Groups without a coordinator
   * are left out: they take no commit either.
   */
  public Uni<Listing<Map<String, GroupView>>> localGroups(Tools own) {
    return groups(committing(own, false), (broker, cause) -> broker < 0);
  }

  /** The same for share groups. */
  public Uni<Listing<Map<String, GroupView>>> localShareGroups(Tools own) {
    return groups(sharing(own), (broker, cause) -> broker < 0);
  }

  private static Uni<Listing<Map<String, GroupView>>> groups(
      GroupQuestion question, BiPredicate<Integer, Throwable> skips) {
    Map<String, GroupView> groups = new HashMap<>();
    return listing(
        question
            .ask(
                (name, refusal) ->
                    groups.put(
                        name, new GroupView(0, Set.of(), Map.of(), refusal.errorCode().toString())),
                skips)
            .invoke(all -> all.forEach(it -> groups.put(it.group().name(), group(it))))
            .replaceWith(groups));
  }

  public Uni<Ends> ends(List<TopicPartition> partitions, Clock clock) {
    Uni<Map<TopicPartition, End>> ends =
        source
            .topics()
            .highWatermarks(partitions)
            .chain(
                high ->
                    source
                        .topics()
                        .lastStableOffsets(partitions)
                        .map(stable -> ends(high, stable)));
    return Uni.createFrom()
        .item(clock::nowMs)
        .chain(askedMs -> listing(ends).map(found -> new Ends(found, askedMs, clock.nowMs())));
  }

  private static Map<TopicPartition, End> ends(
      Map<TopicPartition, Long> high, Map<TopicPartition, Long> stable) {
    Map<TopicPartition, End> ends = new HashMap<>();
    high.forEach((partition, end) -> ends.put(partition, new End(end, stable.get(partition))));
    return ends;
  }

  private static <T> Uni<Listing<T>> listing(Uni<T> answer) {
    return answer
        .map(Listing::of)
        .onFailure()
        .recoverWithItem(failure -> Listing.failed(cause(failure)));
  }

  /** Kafka's text for a missing permission differs from request to request. */
  private static String cause(Throwable failure) {
    return failure.getCause() instanceof ApiException refusal
            && refusal.errorCode() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED
        ? "the user needs Describe on the cluster"
        : Objects.toString(failure.getMessage(), failure.toString());
  }

  private Uni<Map<String, Listing<Topic>>> topics(TopicListing listed, List<Copied> earlier) {
    Map<String, Listing<Topic>> topics = new HashMap<>();
    if (!listed.clusterId().equals(mirror.sourceClusterId())) {
      return Uni.createFrom().item(topics);
    }
    Map<String, Copied> copied = new HashMap<>();
    earlier.forEach(topic -> copied.put(topic.name, topic));
    Set<String> names = new HashSet<>(listed.topics().keySet());
    names.addAll(listed.errors().keySet());
    names.removeIf(name -> !copied.containsKey(name) && !selection.hasTopic(name));
    List<Copied> doubted = copied.values().stream().filter(it -> it.isGoneFrom(listed)).toList();
    return settings(names)
        .call(
            settings ->
                source.topics().listing().invoke(later -> dropChanged(settings, listed, later)))
        .invoke(settings -> names.forEach(name -> topics.put(name, topic(name, listed, settings))))
        .call(() -> confirm(doubted, topics))
        .replaceWith(topics);
  }

  /** Settings are asked for by name, and another topic's retention could delete the only copy. */
  private static void dropChanged(
      Map<String, Listing<Settings>> settings, TopicListing before, TopicListing after) {
    before
        .topics()
        .forEach(
            (name, topic) -> {
              if (!after.topics().containsKey(name)
                  || !after.topics().get(name).id().equals(topic.id())) {
                settings.put(name, Listing.failed("the topic has changed meanwhile"));
              }
            });
  }

  private static Listing<Topic> topic(
      String name, TopicListing listed, Map<String, Listing<Settings>> settings) {
    TopicLayout layout = listed.topics().get(name);
    return layout == null || layout.partitions().isEmpty()
        ? Listing.failed(cause(listed.errors().getOrDefault(name, ErrorCode.LEADER_NOT_AVAILABLE)))
        : Listing.of(topic(layout, settings.getOrDefault(name, NO_SETTINGS)));
  }

  private static String cause(ErrorCode error) {
    return error == ErrorCode.TOPIC_AUTHORIZATION_FAILED
        ? "the user needs Read and DescribeConfigs on it"
        : error.toString();
  }

  /** A partition that is being moved has more replicas than the others. */
  private static Topic topic(TopicLayout layout, Listing<Settings> settings) {
    int replicas =
        layout.partitions().stream().mapToInt(it -> it.replicas().size()).min().orElse(1);
    return new Topic(layout.id(), layout.partitions().size(), replicas, settings);
  }

  /** A topic that is being copied. */
  public record Copied(String name, UUID sourceTopicId, int partitions) {
    boolean isGoneFrom(TopicListing listed) {
      TopicLayout layout = listed.topics().get(name);
      return layout == null
          || topic(layout, NO_SETTINGS).recreation(sourceTopicId, partitions).isPresent();
    }

    /**
     * Why these answers to a question for its name don't prove that it's gone; empty if they do.
     */
    Optional<String> doubt(List<TopicListing> answers, String clusterId) {
      for (TopicListing answer : answers) {
        ErrorCode error = answer.errors().get(name);
        if (error != null && error != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
          return Optional.of(cause(error));
        }
      }
      boolean agree =
          !answers.isEmpty()
              && answers.stream()
                  .allMatch(it -> it.clusterId().equals(clusterId) && isGoneFrom(it));
      return agree ? Optional.empty() : Optional.of("the brokers don't agree on it");
    }
  }

  /**
   * A stop is final, so one list doesn't suffice: it also lacks the topics that the user may not
   * see, and those of which its broker hasn't heard yet.
   */
  private Uni<?> confirm(List<Copied> doubted, Map<String, Listing<Topic>> topics) {
    if (doubted.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    List<String> names = doubted.stream().map(it -> it.name).toList();
    return listing(source.topics().listingOfEachBroker(names))
        .invoke(
            answers -> {
              for (Copied topic : doubted) {
                answers
                    .value()
                    .map(all -> topic.doubt(all, mirror.sourceClusterId()))
                    .orElse(Optional.of(answers.failure()))
                    .ifPresent(cause -> topics.put(topic.name, Listing.failed(cause)));
              }
            });
  }

  /** Topics with equal settings share them, which most do. A failed request fails the view. */
  private Uni<Map<String, Listing<Settings>>> settings(Set<String> names) {
    Map<Listing<Settings>, Listing<Settings>> shared = new HashMap<>();
    return Multi.createFrom()
        .iterable(names)
        .group()
        .intoLists()
        .of(SETTINGS_BATCH)
        .onItem()
        .transformToUniAndConcatenate(source.topics()::settings)
        .onItem()
        .transformToIterable(answers -> answers)
        .collect()
        .asMap(TopicSettings::topic, it -> shared.computeIfAbsent(settings(it), same -> same));
  }

  private static Listing<Settings> settings(TopicSettings answer) {
    if (answer.error() != ErrorCode.NONE && answer.error() != ErrorCode.UNSUPPORTED_VERSION) {
      return Listing.failed(cause(answer.error()));
    }
    Settings settings = new Settings(new HashMap<>(), new HashSet<>());
    answer
        .settings()
        .forEach(
            (name, described) -> {
              described.setting().value().ifPresent(value -> settings.effective().put(name, value));
              if (described.setting().source() == Setting.Source.OWN) {
                settings.overridden().add(name);
              }
            });
    return Listing.of(settings);
  }

  private static GroupView group(GroupWithOffsets listed) {
    Set<String> topics = new HashSet<>();
    for (var member : listed.group().members()) {
      topics.addAll(member.topics());
      member.assignment().partitions().forEach(partition -> topics.add(partition.topic()));
    }
    Map<TopicPartition, GroupView.Offset> offsets = new HashMap<>();
    listed
        .offsets()
        .forEach(
            (at, offset) ->
                offsets.put(
                    at, new GroupView.Offset(offset, listed.metadata().getOrDefault(at, ""))));
    return new GroupView(listed.group().members().size(), topics, offsets);
  }

  /** One that Gofka can't store fails all: without a DENY, the others would allow too much. */
  @SuppressWarnings("EnumOrdinal") // The client's constants are in the order of their codes.
  private static List<Acl> copied(List<io.gofka.tools.admin.Acl> acls) {
    return acls.stream()
        .filter(acl -> MirrorSelection.hasAclsOf((byte) acl.type().ordinal()))
        .map(
            acl ->
                Acl.of(
                    (byte) acl.type().ordinal(),
                    acl.name(),
                    (acl.isPrefix() ? PatternType.PREFIXED : PatternType.LITERAL).code(),
                    acl.principal(),
                    acl.host(),
                    (byte) acl.operation().ordinal(),
                    (acl.allows() ? Permission.ALLOW : Permission.DENY).code()))
        .toList();
  }

  @SuppressWarnings("EnumOrdinal") // As above.
  public static io.gofka.tools.admin.Acl forClient(Acl acl) {
    return new io.gofka.tools.admin.Acl(
        acl.principal().toString(),
        acl.host(),
        acl.permission() == Permission.ALLOW,
        io.gofka.tools.admin.Acl.Operation.values()[acl.operation().code()],
        io.gofka.tools.admin.Acl.Type.values()[acl.type().code()],
        acl.name(),
        acl.pattern() == PatternType.PREFIXED);
  }
}
