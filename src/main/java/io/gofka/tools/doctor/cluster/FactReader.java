package io.gofka.tools.doctor.cluster;

import io.gofka.client.GofkaException;
import io.gofka.client.OpenTransaction;
import io.gofka.client.Setting;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.DescribedDirectory;
import io.gofka.client.admin.Partial;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProtectionRule;
import io.gofka.common.TopicPartition;
import io.gofka.common.Words;
import io.gofka.protocol.message.DescribeNodesRequest;
import io.gofka.protocol.message.DescribeNodesResponse;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.TopicListing;
import io.gofka.tools.admin.UserGroupAdmin;
import io.gofka.tools.aside.BrokerFolder;
import io.gofka.tools.aside.SetAsideAdmin;
import io.gofka.tools.doctor.cluster.ClusterFacts.BrokerDefaults;
import io.gofka.tools.doctor.cluster.ClusterFacts.LogDirectory;
import io.gofka.tools.doctor.cluster.ClusterFacts.SharedSettings;
import io.gofka.tools.doctor.cluster.ClusterFacts.TopicRules;
import io.gofka.tools.election.Election;
import io.gofka.tools.election.ElectionAdmin;
import io.gofka.tools.loss.ProtectedTopics;
import io.gofka.tools.scrub.BrokerDamage;
import io.gofka.tools.scrub.ScrubAdmin;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Asks a cluster for its {@link ClusterFacts}. A question that fails leaves a gap in them. */
public final class FactReader {
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String UNCLEAN = "unclean.leader.election.enable";

  private record OnDisks(
      Known<LogDirectory> directories,
      Known<BrokerFolder> setAside,
      Known<BrokerDamage> damage,
      Known<BrokerDefaults> defaults) {}

  private record Access(Known<DescribedNode> nodes, Known<AccessRules> rules) {}

  private record OfPartitions(
      Map<TopicPartition, List<Integer>> addingReplicas,
      Known<Election> elections,
      List<TopicPartition> offlineLogs) {}

  private final Tools tools;
  private final Duration limit;

  /**
   * @param limit for each question
   */
  public FactReader(Tools tools, Duration limit) {
    this.tools = tools;
    this.limit = limit;
  }

  /** Doesn't fail. */
  public Uni<ClusterFacts> read() {
    var quorum = cluster().memoize().indefinitely();
    var brokers = brokers().memoize().indefinitely();
    var topics = topics().memoize().indefinitely();
    return Uni.combine()
        .all()
        .unis(
            quorum,
            brokers,
            topics,
            Uni.combine()
                .all()
                .unis(
                    topics.chain(this::addingReplicas),
                    Uni.combine().all().unis(quorum, topics).withUni(this::elections),
                    topics.chain(known -> OfflineLogs.find(tools, known.items(), limit)))
                .with(OfPartitions::new),
            topics.chain(this::rules),
            Uni.combine()
                .all()
                .unis(
                    brokers.chain(known -> ofEach(known, this::directories)),
                    setAside(),
                    damage(),
                    brokers.chain(known -> ofEach(known, this::defaults)))
                .with(OnDisks::new),
            sharedSettings(),
            topics.chain(this::transactions),
            Uni.combine().all().unis(nodes(), accessRules()).with(Access::new))
        .with(
            (cluster, running, layouts, partitions, rules, disks, shared, open, access) ->
                new ClusterFacts(
                    Instant.ofEpochMilli(Clock.SYSTEM.timestampMs()),
                    cluster,
                    running,
                    layouts,
                    partitions.addingReplicas(),
                    partitions.elections(),
                    partitions.offlineLogs(),
                    rules,
                    disks.defaults(),
                    disks.directories(),
                    disks.setAside(),
                    disks.damage(),
                    shared,
                    open,
                    access.nodes(),
                    access.rules()));
  }

  private Uni<Known<ClusterDescription>> cluster() {
    return known(
        "The quorum",
        "Describe on the cluster",
        tools.nodes().describeAsKnown().map(answer -> Known.all(List.of(answer.value()))));
  }

  private Uni<Known<MetadataResponseBroker>> brokers() {
    var request = new MetadataRequest().allowAutoTopicCreation(false);
    return known(
        "The brokers", "", tools.askOnce(Call.of(request)).map(it -> Known.all(it.brokers())));
  }

  private Uni<Known<TopicLayout>> topics() {
    return known(
        "The topics",
        "",
        Uni.combine()
            .all()
            .unis(tools.topics().listing(), HiddenTopics.gaps(tools))
            .with(FactReader::topicsIn));
  }

  private static Known<TopicLayout> topicsIn(TopicListing listing, List<String> hidden) {
    List<String> gaps = new ArrayList<>(hidden);
    if (!listing.errors().isEmpty()) {
      gaps.add(
          "The broker doesn't describe %s."
              .formatted(Words.named("topic", new TreeSet<>(listing.errors().keySet()))));
    }
    return new Known<>(List.copyOf(new TreeMap<>(listing.topics()).values()), gaps);
  }

  /** Without an answer, the new replicas of a reassignment count as out of sync. */
  private Uni<Map<TopicPartition, List<Integer>>> addingReplicas(Known<TopicLayout> topics) {
    boolean areInSync =
        topics.items().stream()
            .flatMap(topic -> topic.partitions().stream())
            .allMatch(it -> it.isr().size() == it.replicas().size());
    return areInSync
        ? Uni.createFrom().item(Map.of())
        : limited(tools.partitions().addingReplicas()).onFailure().recoverWithItem(Map.of());
  }

  /** Without an active controller, the request would hold up the other questions. */
  private Uni<Known<Election>> elections(
      Known<ClusterDescription> cluster, Known<TopicLayout> topics) {
    boolean haveLeaders =
        topics.items().stream()
            .flatMap(topic -> topic.partitions().stream())
            .allMatch(it -> it.hasLeader());
    if (haveLeaders
        || cluster.items().stream().noneMatch(it -> it.quorum().leaderId().isPresent())) {
      return Uni.createFrom().item(Known.all(List.of()));
    }
    return known(
        "The reasons for the missing leaders",
        "Describe on the cluster",
        new ElectionAdmin(tools, List.of(), limit)
            .preview(Optional.empty())
            .map(ElectionAdmin.Preview::elections)
            .onFailure(ElectionAdmin::isUnsupported)
            .recoverWithItem(List.of())
            .map(Known::all));
  }

  private Uni<Known<TopicRules>> rules(Known<TopicLayout> topics) {
    if (topics.items().isEmpty()) {
      return Uni.createFrom().item(Known.all(List.of()));
    }
    List<String> names = topics.items().stream().map(TopicLayout::name).toList();
    return known(
        "The topics' settings",
        "",
        tools
            .settings()
            .ofTopics(names, List.of(MIN_ISR, UNCLEAN), Optional.empty())
            .map(FactReader::rulesIn));
  }

  private static Known<TopicRules> rulesIn(List<TopicSettings> topics) {
    List<TopicRules> rules = new ArrayList<>();
    Map<ErrorCode, List<String>> missing = new TreeMap<>();
    for (TopicSettings topic : topics) {
      Optional<Integer> minimum = topic.value(MIN_ISR).map(Integer::parseInt);
      if (minimum.isEmpty()) {
        missing.computeIfAbsent(topic.error(), any -> new ArrayList<>()).add(topic.topic());
      } else {
        boolean isUnclean = topic.value(UNCLEAN).map(Boolean::parseBoolean).orElse(false);
        rules.add(new TopicRules(topic.topic(), minimum.get(), isUnclean));
      }
    }
    List<String> gaps = new ArrayList<>();
    missing.forEach(
        (error, names) ->
            gaps.add(
                gap(
                    "The settings of " + Words.named("topic", names),
                    "DescribeConfigs",
                    new ApiException(error, "the broker answers with the error code " + error))));
    return new Known<>(rules, gaps);
  }

  private static <T> Uni<Known<T>> ofEach(
      Known<MetadataResponseBroker> brokers, IntFunction<Uni<Known<T>>> ask) {
    return Multi.createFrom()
        .iterable(brokers.items())
        .onItem()
        .transformToUniAndMerge(broker -> ask.apply(broker.nodeId()))
        .collect()
        .asList()
        .map(all -> all.stream().reduce(new Known<>(List.of(), brokers.gaps()), Known::plus));
  }

  private Uni<Known<LogDirectory>> directories(int brokerId) {
    return known(
        "The log directories of broker " + brokerId,
        "Describe on the cluster",
        tools
            .partitions()
            .logDirectoriesWithoutReplicas(brokerId)
            .map(all -> Known.all(all.stream().map(it -> directory(brokerId, it)).toList())));
  }

  private static LogDirectory directory(int brokerId, DescribedDirectory found) {
    return new LogDirectory(
        brokerId, found.path(), found.failed(), found.totalBytes(), found.usableBytes());
  }

  private Uni<Known<BrokerDefaults>> defaults(int brokerId) {
    return known(
        "The settings of broker " + brokerId,
        "DescribeConfigs on the cluster",
        RetentionCheck.ask(tools, brokerId));
  }

  private Uni<Known<BrokerFolder>> setAside() {
    return known(
        "The set-aside folders",
        "Describe on the cluster",
        new SetAsideAdmin(tools).list(Optional.empty()).map(FactReader::withGaps));
  }

  private Uni<Known<BrokerDamage>> damage() {
    return known(
        "The brokers' reports of damage",
        "Describe on the cluster",
        new ScrubAdmin(tools, Optional.empty()).describe().map(FactReader::withGaps));
  }

  private static <T> Known<T> withGaps(Partial<List<T>> listed) {
    return new Known<>(
        listed.value(),
        listed.faults().stream()
            .map(Fault::message)
            .map(text -> Words.capital(text) + ".")
            .toList());
  }

  private Uni<Known<SharedSettings>> sharedSettings() {
    List<String> names =
        Stream.concat(Stream.of(DiskChecks.RECOVERY_HOLD), ProtectionRule.SETTINGS.stream())
            .toList();
    return known(
        "The settings of all brokers",
        "DescribeConfigs on the cluster",
        tools.settings().ofAllBrokers(names).map(found -> Known.all(List.of(sharedIn(found)))));
  }

  private static SharedSettings sharedIn(Map<String, Setting> settings) {
    Map<String, String> values = new HashMap<>();
    settings.forEach((name, setting) -> setting.value().ifPresent(it -> values.put(name, it)));
    return new SharedSettings(
        Boolean.parseBoolean(values.get(DiskChecks.RECOVERY_HOLD)), ProtectedTopics.ruleIn(values));
  }

  private Uni<Known<OpenTransaction>> transactions(Known<TopicLayout> topics) {
    Uni<Known<OpenTransaction>> visible =
        known(
            "The transactions",
            "Read on all topics",
            tools.transactions().map(FactReader::transactionsIn));
    Uni<Known<OpenTransaction>> hidden =
        known(
            "Some transactions",
            "Describe on the cluster or on some transactional ids",
            tools
                .requireAllTransactionalIds()
                .replaceWith(new Known<OpenTransaction>(List.of(), topics.gaps())));
    return Uni.combine().all().unis(visible, hidden).with(Known::plus);
  }

  private static Known<OpenTransaction> transactionsIn(Partial<List<OpenTransaction>> open) {
    return new Known<>(
        open.value(),
        open.faults().stream()
            .map(it -> "Transactions may be missing: " + it.message() + ".")
            .toList());
  }

  private Uni<Known<AccessRules>> accessRules() {
    return known(
        "The ACLs",
        "Describe on the cluster",
        tools
            .acls()
            .list()
            .chain(this::withUserGroups)
            .map(List::of)
            .onFailure(UserGroupAdmin::isUnsupported)
            .recoverWithItem(List.of())
            .map(Known::all));
  }

  private Uni<AccessRules> withUserGroups(List<Acl> acls) {
    return tools
        .userGroups()
        .listIfSupported()
        .map(groups -> new AccessRules(acls, groups.orElseGet(TreeMap::new)));
  }

  private Uni<Known<DescribedNode>> nodes() {
    return known(
        "The nodes' own descriptions",
        "DescribeConfigs on the cluster",
        describeNodes(tools, new DescribeNodesRequest(), tools.patience()).map(Known::all));
  }

  /**
   * Sends DescribeNodes to a broker that knows this API.
   *
   * @param waitFor how long that broker waits for each node
   */
  public static Uni<List<DescribedNode>> describeNodes(
      Tools tools, DescribeNodesRequest request, Duration waitFor) {
    int waitMs = Math.toIntExact(waitFor.toMillis());
    Call<DescribeNodesResponse> call = Call.of(request.timeoutMs(waitMs), waitMs);
    return tools
        .askOnce(call)
        .onFailure(FactReader::isUnsupported)
        .recoverWithUni(
            unsupported ->
                tools
                    .askBrokers(call)
                    .map(answers -> answers.get(0))
                    .onFailure()
                    .transform(
                        none ->
                            new ApiException(ErrorCode.UNSUPPORTED_VERSION, "only Gofka has them")))
        .map(
            answer -> {
              AdminCalls.check(answer.errorCode(), answer.errorMessage());
              return answer.nodes();
            });
  }

  static boolean isUnsupported(Throwable failure) {
    return Failures.original(failure) instanceof ClientException known
        && known.kind() == ClientException.Kind.UNSUPPORTED;
  }

  /**
   * @param right that the user needs for the question
   */
  private <T> Uni<Known<T>> known(String subject, String right, Uni<Known<T>> question) {
    return limited(question)
        .onFailure()
        .recoverWithItem(failure -> Known.none(gap(subject, right, failure)));
  }

  private <T> Uni<T> limited(Uni<T> question) {
    return question.ifNoItem().after(limit).fail();
  }

  private static String gap(String subject, String right, Throwable failure) {
    boolean isDenied =
        Failures.toUser(failure) instanceof GofkaException.AccessDenied && !right.isEmpty();
    return subject
        + " can't be read: "
        + (isDenied ? "the user lacks " + right : Failures.reason(failure))
        + ".";
  }
}
