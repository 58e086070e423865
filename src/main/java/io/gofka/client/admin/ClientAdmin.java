package io.gofka.client.admin;

import io.gofka.client.Admin;
import io.gofka.client.BrokerDescription;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupDescription;
import io.gofka.client.GroupDetails;
import io.gofka.client.GroupLag;
import io.gofka.client.NewTopic;
import io.gofka.client.OffsetReset;
import io.gofka.client.OpenTransaction;
import io.gofka.client.Plan;
import io.gofka.client.Position;
import io.gofka.client.Setting;
import io.gofka.client.TopicDescription;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.value.TopicToCreate;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.Scram;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.PromotionStep;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.PromoteMirrorResponse;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The one way to administer a cluster: an {@link Admin}, and what the command line and the
 * dashboard need beyond it. Passes each call to the part that does it.
 *
 * <p>Operations on topics, groups and transactions fail with a {@link GofkaException}. Those on
 * nodes, replicas and access fail with the client's own {@link ApiException} or {@link
 * ClientException}, because the error codes of their commands name each {@link
 * ClientException.Kind}.
 */
public final class ClientAdmin implements Admin {
  private final AdminCalls calls;
  private final ClientLoop loop;
  private final TopicReader topics;
  private final BrokerReader brokers;
  private final ResourceSettings settings;
  private final TopicCreation creation;
  private final TopicDeletion topicDeletion;
  private final RecordDeletion recordDeletion;
  private final GroupReader groups;
  private final CommittedOffsets offsets;
  private final ProgressReader progress;
  private final LagReader lags;
  private final OffsetResets resets;
  private final GroupDeletions groupDeletions;
  private final GroupMembers members;
  private final TransactionReader transactions;
  private final TransactionEnding ending;
  private final ClusterReader nodes;
  private final Voters voters;
  private final PartitionAdmin partitions;
  private final ReplicationThrottle throttle;
  private final UserAdmin users;
  private final AclAdmin acls;
  private final QuotaAdmin quotas;
  private final MirrorAdmin mirrors;

  public ClientAdmin(Cluster cluster) {
    this.calls = new AdminCalls(cluster);
    this.loop = cluster.loop();
    LogDirectories directories = new LogDirectories(calls);
    this.topics = new TopicReader(calls, directories);
    this.brokers = new BrokerReader(calls, directories);
    this.settings = new ResourceSettings(calls);
    this.creation = new TopicCreation(calls, settings);
    this.topicDeletion = new TopicDeletion(calls);
    this.recordDeletion = new RecordDeletion(calls);
    GroupCalls coordinators = new GroupCalls(calls);
    this.offsets = new CommittedOffsets(calls, coordinators);
    this.groups = new GroupReader(calls, coordinators);
    ShareOffsets shares = new ShareOffsets(calls, coordinators);
    this.progress = new ProgressReader(groups, offsets, shares);
    this.lags = new LagReader(calls, groups, progress);
    this.resets = new OffsetResets(calls, groups, progress, offsets, shares);
    this.groupDeletions = new GroupDeletions(calls, coordinators, groups, progress, shares);
    this.members = new GroupMembers(loop, coordinators, groups);
    TransactionCalls requests = new TransactionRequests(calls);
    this.transactions = new TransactionReader(requests, Clock.SYSTEM::timestampMs);
    this.ending = new TransactionEnding(requests);
    this.nodes = new ClusterReader(cluster);
    this.voters = new Voters(cluster, nodes);
    this.partitions = new PartitionAdmin(cluster);
    this.throttle = new ReplicationThrottle(calls);
    this.users = new UserAdmin(cluster);
    this.acls = new AclAdmin(cluster);
    this.quotas = new QuotaAdmin(cluster);
    this.mirrors = new MirrorAdmin(calls);
  }

  /** The administration of a client that {@link Gofka#connect} or its builder has made. */
  public static ClientAdmin of(Gofka client) {
    return (ClientAdmin) client.admin();
  }

  @Override
  public Uni<List<TopicDescription>> topics() {
    return loop.uni(topics::topics);
  }

  @Override
  public Uni<TopicDescription> topic(String name) {
    return loop.uni(() -> topics.topic(name));
  }

  @Override
  public Uni<Map<Integer, Long>> offsets(String topic, Position position) {
    return loop.uni(() -> topics.offsets(topic, position));
  }

  @Override
  public Uni<List<GroupDescription>> groups() {
    return groupDetails().map(all -> all.stream().map(GroupDetails::description).toList());
  }

  @Override
  public Uni<List<GroupDetails>> groupDetails() {
    return loop.uni(groups::groups);
  }

  @Override
  public Uni<GroupDescription> group(String name) {
    return groupDetails(name).map(GroupDetails::description);
  }

  @Override
  public Uni<GroupDetails> groupDetails(String name) {
    return loop.uni(() -> groups.group(name));
  }

  @Override
  public Uni<GroupLag> lag(String group) {
    return loop.uni(() -> lags.lag(group));
  }

  /** The same, also if some ages can't be read. */
  public Uni<MeasuredLag> measuredLag(String group) {
    return loop.uni(() -> lags.measured(group));
  }

  /** All groups in the order of their names, with far fewer requests than {@link #lag} for each. */
  public Uni<List<GroupWithLag>> groupsWithLag() {
    return loop.uni(lags::all);
  }

  @Override
  public Uni<List<BrokerDescription>> brokers() {
    return loop.uni(brokers::brokers);
  }

  @Override
  public Uni<Map<String, Setting>> settings(ConfigResource of) {
    return loop.uni(() -> settings.describe(of));
  }

  @Override
  public Uni<Void> ensureTopic(String name, int partitions) {
    return ensureTopic(NewTopic.of(name, partitions));
  }

  @Override
  public Uni<Void> ensureTopic(NewTopic topic) {
    TopicToCreate wanted = TopicToCreate.of(topic);
    return loop.uni(() -> creation.ensure(wanted));
  }

  /**
   * Needs no Describe on the topic, and doesn't wait for leaders. Returns false if the topic exists
   * already.
   */
  public Uni<Boolean> createTopic(NewTopic topic) {
    return loop.uni(() -> creation.create(TopicToCreate.of(topic)));
  }

  @Override
  public Uni<Void> ensurePartitions(String topic, int partitions) {
    return loop.uni(() -> creation.ensurePartitions(topic, partitions));
  }

  @Override
  public Uni<Void> ensureSettings(ConfigResource of, Map<String, String> settings) {
    return loop.uni(() -> this.settings.set(of, settings));
  }

  @Override
  public Uni<Void> ensureDefaults(ConfigResource of, Set<String> settings) {
    return loop.uni(() -> this.settings.remove(of, settings));
  }

  @Override
  public Uni<OffsetReset> planReset(String group, String topic, Position to) {
    return planReset(group, new ResetTarget(topic, OptionalInt.empty(), to)).map(plan -> plan);
  }

  @Override
  public Uni<OffsetReset> planReset(String group, String topic, int partition, Position to) {
    return planReset(group, new ResetTarget(topic, OptionalInt.of(partition), to))
        .map(plan -> plan);
  }

  @Override
  public Uni<Plan> planDeleteTopic(String name) {
    return loop.uni(() -> topicDeletion.plan(name));
  }

  @Override
  public Uni<Plan> planDeleteRecords(String topic, Position before) {
    return planDeleteRecords(topic, Set.of(), before);
  }

  /** The same in some partitions; an empty set stands for all. */
  public Uni<Plan> planDeleteRecords(String topic, Set<Integer> partitions, Position before) {
    return loop.uni(() -> recordDeletion.plan(topic, partitions, before));
  }

  @Override
  public Uni<Plan> planDeleteGroup(String name) {
    return loop.uni(() -> groupDeletions.planGroup(name));
  }

  @Override
  public Uni<Plan> planDeleteOffsets(String group, String topic) {
    return loop.uni(() -> groupDeletions.planOffsets(group, topic));
  }

  @Override
  public Uni<List<OpenTransaction>> transactions() {
    return loop.uni(transactions::transactions);
  }

  @Override
  public Uni<Plan> planEndTransaction(OpenTransaction transaction) {
    return loop.uni(
        () ->
            Future.succeededFuture(
                new PlannedAction(
                    loop, TransactionEnding.sentence(transaction), () -> ending.end(transaction))));
  }

  /** Ends requests without an answer. */
  public Future<Void> close() {
    return calls.close();
  }

  // ---- Settings, beyond Admin

  /** As {@link #settings}, with what can be done with each. */
  public Uni<Map<String, DescribedSetting>> describeSettings(ConfigResource of) {
    return loop.uni(() -> settings.describeFully(of));
  }

  // ---- Schemas

  /**
   * The registry of one of the brokers; empty when it has none that this client can reach.
   *
   * @param onlyIfUsed also empty while that has never had a schema
   */
  public Uni<Optional<String>> registryUrl(boolean onlyIfUsed) {
    return loop.uni(() -> nodes.registryUrl(onlyIfUsed));
  }

  public Vertx vertx() {
    return loop.vertx();
  }

  // ---- Records, beyond Admin

  /** The offsets between the start and the end of each of these partitions, which need leaders. */
  public Uni<Map<TopicPartition, Long>> recordCounts(List<TopicPartition> of) {
    return loop.uni(() -> topics.recordCounts(of));
  }

  /** Deletes all records before these offsets, without a plan. */
  public Uni<Void> deleteRecordsBefore(Map<TopicPartition, Long> offsets) {
    return loop.uni(() -> recordDeletion.delete(offsets));
  }

  // ---- Groups, beyond Admin

  /** As {@link #planReset(String, String, Position)}, with the numbers of records. */
  public Uni<PlannedReset> planReset(String group, ResetTarget target) {
    return loop.uni(() -> resets.plan(group, target));
  }

  /** Fails with {@link GofkaException.Refused} if the group exists and has members. */
  public Uni<Void> requireNoMembers(String group) {
    return loop.uni(() -> groups.requireNoMembers(group));
  }

  /**
   * The last rebalances of a group of any type, as {@link GofkaField} carries them. Empty if the
   * coordinator doesn't send any: it is another product or an earlier release, or there is no such
   * group.
   */
  public Uni<Optional<JsonObject>> history(String group) {
    return loop.uni(() -> members.history(group));
  }

  /**
   * Removes a member without waiting for the end of its session. Fails with {@link
   * GofkaException.Refused} if there is no such member, and for share and streams groups, which
   * have no request for this.
   *
   * @param member its member id or its instance id
   */
  public Uni<Plan> planRemoveMember(String group, String member) {
    return loop.uni(() -> members.planRemoval(group, member));
  }

  // ---- For mirrors, which read many topics and groups at once

  /** All topics that this user may see, as one broker knows them. */
  public Uni<TopicListing> topicListing() {
    return loop.uni(topics::listing);
  }

  /** What each running broker knows of these topics. Creates none. */
  public Uni<List<TopicListing>> topicListingOfEachBroker(Collection<String> names) {
    return loop.uni(() -> topics.listingOfEachBroker(names));
  }

  public Uni<List<TopicSettings>> topicSettings(List<String> names) {
    return loop.uni(() -> settings.ofTopics(names));
  }

  /**
   * Needs no permission on groups with other names. Share groups are left out.
   *
   * @param stable whether offsets can be {@link GroupWithOffsets#PENDING}
   * @param onRefused gets the groups that can't be described, on the client's event loop
   * @param skips whether to go on without the groups of a broker that has failed; on that loop
   */
  public Uni<List<GroupWithOffsets>> groupsWithOffsets(
      Predicate<String> names,
      boolean stable,
      BiConsumer<String, ApiException> onRefused,
      BiPredicate<Integer, Throwable> skips) {
    return loop.uni(() -> progress.committedBy(names, stable, onRefused, skips));
  }

  /** For a group without members. The request names its topics by name and by id. */
  public Uni<Void> commitOffsets(OffsetCommitRequest request) {
    return loop.uni(() -> offsets.commit(request));
  }

  public Uni<Map<TopicPartition, Long>> highWatermarks(List<TopicPartition> of) {
    return loop.uni(() -> new OffsetLookup(calls.cluster(), false).latest(of));
  }

  public Uni<Map<TopicPartition, Long>> lastStableOffsets(List<TopicPartition> of) {
    return loop.uni(() -> new OffsetLookup(calls.cluster(), true).latest(of));
  }

  // ---- Nodes

  /** Connects to the first address that answers. Unlike most operations, it tries only once. */
  public Uni<Void> connect() {
    return loop.untranslated(calls.cluster()::connect);
  }

  /** Needs no permission. Empty if the broker has none. */
  public Uni<String> clusterId() {
    return loop.untranslated(
        () -> calls.metadata().map(answer -> Objects.requireNonNullElse(answer.clusterId(), "")));
  }

  /** The nodes with their roles and states. */
  public Uni<ClusterDescription> cluster() {
    return loop.untranslated(nodes::describe);
  }

  /**
   * Makes a controller that follows the metadata log a voter.
   *
   * @param id numeric id of the controller
   * @param directoryId id of its metadata directory; empty for the one that the leader knows
   */
  public Uni<Void> addController(int id, Optional<UUID> directoryId) {
    return loop.untranslated(() -> voters.add(id, directoryId));
  }

  /**
   * Removes a controller from the voters.
   *
   * @param id numeric id of the controller
   * @param directoryId id of its metadata directory; empty for the one that has the vote
   */
  public Uni<Void> removeController(int id, Optional<UUID> directoryId) {
    return loop.untranslated(() -> voters.remove(id, directoryId));
  }

  // ---- Replicas

  /** All partitions, by topic and index. During a move, they have old and new replicas. */
  public Uni<List<PartitionLayout>> partitions() {
    return loop.untranslated(topics::partitions);
  }

  /** Bytes of the largest replica of each partition; missing if none of its brokers answers. */
  public Uni<Map<TopicPartition, Long>> partitionSizes() {
    return loop.untranslated(topics::sizes);
  }

  /** The partitions that are being moved. */
  public Uni<Set<TopicPartition>> moving() {
    return addingReplicas().map(Map::keySet);
  }

  /** Of each partition that is being moved, the replicas that are being added. */
  public Uni<Map<TopicPartition, List<Integer>>> addingReplicas() {
    return loop.untranslated(partitions::addingReplicas);
  }

  /**
   * Starts moves of partitions. Completes when they have started, with the refused ones and the
   * reasons.
   *
   * @param targets new replicas of each partition, the preferred leader first; empty cancels its
   *     move
   */
  public Uni<Map<TopicPartition, ApiException>> reassign(
      Map<TopicPartition, Optional<List<Integer>>> targets) {
    return loop.untranslated(() -> partitions.reassign(targets));
  }

  /** Elects the preferred leaders, where these are in sync. Completes with the refusals. */
  public Uni<Map<TopicPartition, ApiException>> electPreferred(List<TopicPartition> of) {
    return loop.untranslated(() -> partitions.electPreferred(of));
  }

  /**
   * Limits the rate of moves, and replaces earlier limits for their topics and brokers. Completes
   * with the brokers that could not be reached.
   *
   * @param bytesPerSecond maximum rate at which each broker sends and receives data of these
   *     partitions
   */
  public Uni<Set<Integer>> throttle(List<MovingPartition> moves, long bytesPerSecond) {
    return loop.untranslated(() -> throttle.set(moves, bytesPerSecond));
  }

  /** Completes with the brokers that could not be reached, which keep their rate. */
  public Uni<Set<Integer>> removeThrottle(Collection<String> topics, Collection<Integer> brokers) {
    return loop.untranslated(() -> throttle.remove(topics, brokers));
  }

  // ---- Access

  /** Each user with its SCRAM mechanisms and their iterations. */
  public Uni<SortedMap<String, Map<Scram, Integer>>> users() {
    return loop.untranslated(users::list);
  }

  /** Adds a user or changes its password, for all mechanisms. Only salted passwords are sent. */
  public Uni<Void> setPassword(String user, String password, int iterations) {
    return loop.untranslated(() -> users.setPassword(user, password, iterations));
  }

  /** Removes all passwords of a user. Fails with RESOURCE_NOT_FOUND when it has none. */
  public Uni<Void> removeUser(String user) {
    return loop.untranslated(() -> users.remove(user));
  }

  /** All of them, in {@link Acl#ORDER}. */
  public Uni<List<Acl>> acls() {
    return loop.untranslated(acls::list);
  }

  public Uni<Void> createAcls(List<Acl> added) {
    return loop.untranslated(() -> acls.create(added));
  }

  /** Deletes exactly these. */
  public Uni<Void> deleteAcls(List<Acl> deleted) {
    return loop.untranslated(() -> acls.delete(deleted));
  }

  public Uni<List<Quota>> quotas() {
    return loop.untranslated(quotas::list);
  }

  /** Other limits of the entity stay as they are. */
  public Uni<Void> setQuota(Quota quota) {
    return loop.untranslated(() -> quotas.set(quota));
  }

  public Uni<Void> removeQuota(Map<String, Optional<String>> entity, List<String> limits) {
    return loop.untranslated(() -> quotas.remove(entity, limits));
  }

  // ---- Mirrors

  /** All mirrors, each as {@link #mirrorProgress} gives it. */
  public Uni<List<DescribedMirror>> mirrors() {
    return loop.untranslated(() -> mirrors.progress(new DescribeMirrorsRequest()));
  }

  /**
   * A mirror with the progress that all brokers report. The part of a broker that doesn't answer
   * within a few seconds is missing.
   */
  public Uni<DescribedMirror> mirrorProgress(String name) {
    return loop.untranslated(
        () -> mirrors.progress(new DescribeMirrorsRequest().name(name)).map(AdminCalls::single));
  }

  /** As one broker knows it: for its options and the states of its topics. */
  public Uni<DescribedMirror> mirror(String name) {
    return loop.untranslated(
        () -> mirrors.describe(new DescribeMirrorsRequest().name(name)).map(AdminCalls::single));
  }

  /** Creates, changes or removes a mirror. It tries only once. */
  public Uni<Void> alterMirror(AlterMirrorRequest request) {
    return loop.untranslated(() -> mirrors.alter(request));
  }

  /** The step has to be repeated while the answer has reasons to wait. */
  public Uni<PromoteMirrorResponse> promoteMirror(
      PromotionStep step, PromoteMirrorRequest request) {
    return loop.untranslated(() -> new MirrorPromotions(calls).take(step, request));
  }

  // ---- Requests that the client's jar leaves out; the caller checks their error codes

  /** The answers of the running brokers; one that takes some seconds longer is missing. */
  public <R extends ApiMessage> Uni<List<R>> askBrokers(Call<R> call) {
    return loop.untranslated(() -> calls.repeat(call.key(), () -> calls.askBrokers(call)));
  }

  /** Sends a request to any broker. It tries only once. */
  public <R extends ApiMessage> Uni<R> askOnce(Call<R> call) {
    return loop.untranslated(() -> calls.cluster().askOnce(call));
  }
}
