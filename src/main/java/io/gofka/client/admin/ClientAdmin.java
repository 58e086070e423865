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
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Cluster;
import io.gofka.client.value.TopicToCreate;
import io.gofka.common.Clock;
import io.gofka.protocol.GroupHistoryField;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** An {@link Admin}: passes each call to the part that does it. */
public final class ClientAdmin implements Admin {
  private final Cluster cluster;
  private final AdminCalls calls;
  private final ClientLoop loop;
  private final TopicReader topics;
  private final BrokerReader brokers;
  private final ResourceSettings settings;
  private final TopicCreation creation;
  private final TopicDeletion topicDeletion;
  private final RecordDeletion recordDeletion;
  private final GroupReader groups;
  private final LagReader lags;
  private final OffsetResets resets;
  private final GroupDeletions groupDeletions;
  private final GroupMembers members;
  private final TransactionReader transactions;
  private final TransactionEnding ending;

  public ClientAdmin(Cluster cluster) {
    this.cluster = cluster;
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
    CommittedOffsets offsets = new CommittedOffsets(calls, coordinators);
    this.groups = new GroupReader(calls, coordinators);
    ShareOffsets shares = new ShareOffsets(coordinators);
    ProgressReader progress = new ProgressReader(groups, offsets, shares);
    this.lags = new LagReader(calls, groups, progress);
    this.resets = new OffsetResets(calls, groups, progress, offsets, shares);
    this.groupDeletions = new GroupDeletions(calls, coordinators, groups, progress, shares);
    this.members = new GroupMembers(loop, coordinators, groups);
    TransactionCalls requests = new TransactionRequests(calls);
    this.transactions = new TransactionReader(requests, Clock.SYSTEM::timestampMs);
    this.ending = new TransactionEnding(requests);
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
    return loop.uni(() -> recordDeletion.plan(topic, before));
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
   * The last rebalances of a group of any type, as {@link GroupHistoryField} carries them. Empty if
   * the coordinator doesn't send any: it is another product or an earlier release, or there is no
   * such group.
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

  /** As {@link AclAdmin#create}. This and the next two are for the dashboard. */
  public Uni<Void> createAcls(List<Acl> acls) {
    return loop.uni(() -> new AclAdmin(cluster).create(acls));
  }

  public Uni<Void> deleteAcls(List<Acl> acls) {
    return loop.uni(() -> new AclAdmin(cluster).delete(acls));
  }

  public Uni<Void> setPassword(String user, String password, int iterations) {
    return loop.uni(() -> new UserAdmin(cluster).setPassword(user, password, iterations));
  }
}
