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
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Implements {@link Admin}: passes each call to the part that does it, on the event loop. Every
 * operation fails with a {@link GofkaException}.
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
  private final LagReader lags;
  private final OffsetResets resets;
  private final GroupDeletions groupDeletions;
  private final TransactionReader transactions;
  private final TransactionEnding ending;
  private final AdminParts parts;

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
    CommittedOffsets offsets = new CommittedOffsets(calls, coordinators);
    this.groups = new GroupReader(calls, coordinators);
    ShareOffsets shares = new ShareOffsets(calls, coordinators);
    ProgressReader progress = new ProgressReader(groups, offsets, shares);
    this.lags = new LagReader(calls, groups, progress);
    this.resets = new OffsetResets(calls, groups, progress, offsets, shares);
    this.groupDeletions = new GroupDeletions(calls, coordinators, groups, progress, shares);
    TransactionCalls requests = new TransactionRequests(calls);
    this.transactions = new TransactionReader(requests, Clock.SYSTEM::timestampMs);
    this.ending = new TransactionEnding(requests);
    this.parts =
        new AdminParts(
            calls,
            directories,
            settings,
            creation,
            topicDeletion,
            recordDeletion,
            groups,
            offsets,
            progress,
            lags,
            resets);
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
    return planReset(group, new ResetTarget(topic, OptionalInt.empty(), to));
  }

  @Override
  public Uni<OffsetReset> planReset(String group, String topic, int partition, Position to) {
    return planReset(group, new ResetTarget(topic, OptionalInt.of(partition), to));
  }

  private Uni<OffsetReset> planReset(String group, ResetTarget target) {
    return loop.uni(() -> resets.plan(group, target)).map(plan -> plan);
  }

  @Override
  public Uni<Plan> planDeleteTopic(String name) {
    return loop.uni(() -> topicDeletion.plan(name));
  }

  @Override
  public Uni<Plan> planDeleteRecords(String topic, Position before) {
    return loop.uni(() -> recordDeletion.plan(topic, Set.of(), before));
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

  /** As {@link #transactions}, without what silent brokers and offline partitions would add. */
  public Uni<Partial<List<OpenTransaction>>> reachableTransactions() {
    return loop.uni(
        () ->
            Partial.of(
                skipped ->
                    new TransactionReader(
                            new TransactionRequests(calls, Optional.of(skipped)),
                            Clock.SYSTEM::timestampMs)
                        .transactions()));
  }

  /** Ends requests without an answer. */
  public Future<Void> close() {
    return calls.close();
  }

  /** Deletes all records before these offsets, without a plan. */
  public Uni<Void> deleteRecordsBefore(Map<TopicPartition, Long> offsets) {
    return loop.uni(() -> recordDeletion.delete(offsets));
  }

  public AdminParts parts() {
    return parts;
  }
}
