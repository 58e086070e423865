package io.gofka.client.group;

import io.gofka.client.ConsumerStatus;
import io.gofka.client.connection.Cluster;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.group.MemberEffect.Begin;
import io.gofka.client.group.MemberEffect.Compare;
import io.gofka.client.group.MemberEffect.EpochHeartbeat;
import io.gofka.client.group.MemberEffect.Fail;
import io.gofka.client.group.MemberEffect.ForgetCoordinator;
import io.gofka.client.group.MemberEffect.Heartbeat;
import io.gofka.client.group.MemberEffect.Join;
import io.gofka.client.group.MemberEffect.Lose;
import io.gofka.client.group.MemberEffect.Plan;
import io.gofka.client.group.MemberEffect.ReleaseInstanceId;
import io.gofka.client.group.MemberEffect.Start;
import io.gofka.client.group.MemberEffect.Stop;
import io.gofka.client.group.MemberEffect.Sync;
import io.gofka.client.group.MemberEffect.Tell;
import io.gofka.client.group.OwnAssignor.Share;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * One member of a consumer group: joins, sends heartbeats, gives partitions away and commits
 * offsets. What its listener does with the records has no influence on its membership. Confined to
 * the client's event loop.
 *
 * <p>{@link EpochMemberCore} or, in the classic protocol, {@link MemberCore} decides what happens;
 * this class carries it out.
 */
public final class GroupMember {
  private static final Logger LOG = Loggers.of(GroupMember.class);

  private static final int RETRY_MS = 100;

  /** When the coordinator can't be told, the session of the member has to end. */
  private static final int LEAVE_ATTEMPTS = 3;

  private static final long NO_TIMER = -1;

  private final Cluster cluster;
  private final Membership membership;
  private final GroupSettings settings;
  private final MemberListener listener;
  private final Optional<OwnAssignor> own;
  private final BeginningRequests.Lookup lookup;
  private final Ownership ownership = new Ownership();
  private final ProtocolChoice choice;
  private final CoordinatorLink coordinator;
  private final ClassicGroup classicGroup;
  private final MemberRequests requests;
  private final EpochCalls epochCalls;
  private final TopicIds topicIds;
  private final GroupOffsets offsets;
  private final Commits commits;
  private final GroupBeginning beginning;
  private final GroupLeader leader;
  private final TopicWatch topics;
  private final StartingPoints startingPoints;

  /** What the core has decided, but isn't carried out yet. */
  private final Deque<MemberEffect> effects = new ArrayDeque<>();

  /** Of the protocol in use: one of the next two. */
  private ProtocolCore core;

  private MemberCore classicCore;
  private EpochMemberCore epochCore;
  private CoordinatorCalls calls;
  private volatile ConsumerStatus.State state = ConsumerStatus.State.STARTING;
  private boolean performing;
  private boolean ended;
  private Future<Void> left;
  private long timer = NO_TIMER;

  public GroupMember(
      Cluster cluster,
      OffsetLookup lookup,
      Membership membership,
      GroupSettings settings,
      MemberListener listener) {
    this(cluster, lookup::find, membership, settings, listener);
  }

  GroupMember(
      Cluster cluster,
      BeginningRequests.Lookup lookup,
      Membership membership,
      GroupSettings settings,
      MemberListener listener) {
    this.cluster = cluster;
    this.membership = membership;
    this.settings = settings;
    this.listener = listener;
    own = listener instanceof OwnAssignor assignor ? Optional.of(assignor) : Optional.empty();
    if (own.isPresent() && settings.protocol() != GroupProtocol.CLASSIC) {
      throw new IllegalArgumentException("only in classic groups do members assign partitions");
    }
    this.lookup = lookup;
    choice = new ProtocolChoice(settings);
    coordinator = new CoordinatorLink(cluster, membership.group());
    classicGroup = new ClassicGroup(cluster, coordinator, membership);
    requests = new MemberRequests(membership, settings, own);
    newCore();
    topicIds = new TopicIds(cluster, coordinator, this::assignedId);
    offsets = new GroupOffsets(cluster, coordinator, membership, topicIds);
    commits =
        new Commits(
            cluster,
            offsets,
            () -> core.committer(),
            this::metadata,
            (committer, error) -> perform(core.onCommitRefused(committer, error, nowMs())));
    SubscribedTopics subscribed = new SubscribedTopics(cluster, membership.subscription());
    beginning =
        new GroupBeginning(
            membership.ifNoOffset(),
            membership.subscription(),
            new BeginningRequests(cluster, coordinator, membership, subscribed, offsets, lookup));
    epochCalls = new EpochCalls(coordinator, membership, settings, subscribed);
    leader = new GroupLeader(subscribed, beginning);
    topics = new TopicWatch(cluster, subscribed, leader, () -> core.followers(), this::joinAgain);
    startingPoints =
        new StartingPoints(
            cluster,
            ownership,
            () -> core.committer(),
            offsets,
            beginning,
            listener,
            this::onFailure);
  }

  private Optional<UUID> assignedId(String topic) {
    return choice.isClassic() ? Optional.empty() : epochCalls.assignedId(topic);
  }

  private void newCore() {
    Refusals refusals = new Refusals(membership, settings);
    if (choice.isClassic()) {
      classicCore =
          new MemberCore(
              ownership,
              settings,
              refusals,
              cluster.settings().backoff(),
              ThreadLocalRandom.current());
      calls = new CoordinatorCalls(coordinator, requests, classicCore, settings);
      core = classicCore;
    } else {
      epochCore =
          new EpochMemberCore(
              UUID.randomUUID().toString(),
              ownership,
              settings,
              refusals,
              cluster.settings().backoff(),
              ThreadLocalRandom.current());
      core = epochCore;
    }
  }

  // ---- what its user calls

  /** Starting, running or rebalancing. From any thread. */
  public ConsumerStatus.State state() {
    return state;
  }

  /** Whether its partitions can't have moved because it was silent. Only in classic groups. */
  public boolean isConfirmed() {
    return choice.isClassic() && classicCore.isConfirmed(nowMs());
  }

  /** Joins, now or as soon as the group can be reached. */
  public void join() {
    if (ended) {
      return;
    }
    topics
        .begin()
        .compose(found -> beginBeforeJoining())
        .onSuccess(begun -> perform(core.start(nowMs())))
        .onFailure(
            cause -> {
              if (MemberRequests.isTemporary(cause)) {
                retryPause().onSuccess(over -> join());
              } else {
                onFailure(cause);
              }
            });
  }

  /**
   * Begins a rebalance, or one more after that which is under way.
   *
   * @param reason in words
   */
  public void joinAgain(String reason) {
    perform(core.joinAgain(reason, nowMs()));
  }

  /** What can't be cured by waiting is left to the join, which explains it if it matters. */
  private Future<Void> beginBeforeJoining() {
    if (ended || own.isPresent()) {
      return Future.succeededFuture();
    }
    return beginning
        .beginBeforeJoining()
        .recover(
            cause ->
                MemberRequests.isCuredByWaiting(cause)
                    ? retryPause().compose(over -> beginBeforeJoining())
                    : Future.succeededFuture());
  }

  /**
   * Commits offsets, each the next one to be read. Tries again what is worth it.
   *
   * <p>Fails when the partitions have moved.
   */
  public Future<Void> commit(Map<TopicPartition, StartingPoint> offsets) {
    Optional<TopicPartition> moved =
        offsets.keySet().stream().filter(each -> !ownership.isWithListener(each)).findAny();
    return moved.isPresent()
        ? Future.failedFuture(CommitQueue.moved(moved.get()))
        : commits.commit(offsets);
  }

  /** What has to be stored with the offsets that are committed now; often nothing. */
  public String metadata() {
    return beginning.metadata(nowMs());
  }

  /** Finds out whether their topics were created again, for {@link #committer}. Never fails. */
  public Future<Void> checkTopics(Set<TopicPartition> partitions) {
    return topicIds.renew(partitions);
  }

  /**
   * Who commits these offsets in a transaction now.
   *
   * @throws ApiException ILLEGAL_GENERATION when one of them has moved; REBALANCE_IN_PROGRESS while
   *     the member is between two generations
   */
  public Committer committer(Map<TopicPartition, StartingPoint> points) {
    for (TopicPartition partition : points.keySet()) {
      // Transactions name topics by name, so the coordinator can't tell the old one from the new.
      if (!ownership.isWithListener(partition)
          || topicIds.isReplaced(partition.topic(), points.get(partition))) {
        throw CommitQueue.moved(partition);
      }
    }
    return core.committer()
        .map(own -> new Committer(own.memberId(), own.generationId(), membership.instanceId()))
        .orElseThrow(
            () -> new ApiException(ErrorCode.REBALANCE_IN_PROGRESS, "the group is rebalanced"));
  }

  /**
   * The metadata that the group has stored with the offsets of these partitions. Fails with
   * UNSTABLE_OFFSET_COMMIT while a transaction that commits one of them has not ended.
   */
  public Future<Set<String>> committedMetadata(Set<TopicPartition> partitions) {
    return offsets
        .fetch(partitions)
        .map(
            found ->
                found.values().stream()
                    .map(GroupOffsets.Committed::metadata)
                    .collect(Collectors.toSet()));
  }

  /**
   * Where to go on in a partition whose log no longer has the offset that the member has reached.
   */
  public Future<Long> findStart(TopicPartition partition) {
    return lookup
        .find(List.of(partition), beginning.afterDeletion())
        .map(found -> found.get(partition));
  }

  /**
   * Leaves the group; the listener isn't called any more. A member with an instance id stays in the
   * group until its session ends, so that it can come back.
   */
  public Future<Void> leave() {
    if (left == null) { // A member that has failed has left already.
      left = endAndLeave();
    }
    return left;
  }

  /** Goes silent without telling the coordinator, unless it has left already. */
  public Future<Void> close() {
    if (left == null) {
      end();
      left = coordinator.close();
    }
    return left;
  }

  private Future<Void> endAndLeave() {
    String memberId = core.memberId();
    end();
    return (!memberId.isEmpty() && !(choice.isClassic() && membership.instanceId().isPresent())
            ? tellLeaving(memberId, 1)
            : Future.<Void>succeededFuture())
        .eventually(coordinator::close);
  }

  private Future<Void> tellLeaving(String memberId, int attempt) {
    Future<ErrorCode> answer =
        choice.isClassic()
            ? coordinator
                .send(requests.leave(memberId, "the consumer is closed"))
                .map(response -> ErrorCode.of(response.errorCode()))
            : epochCalls.leave(memberId);
    return answer
        .<Void>map(
            error -> {
              if (error != ErrorCode.NONE) {
                coordinator.forget();
                throw new ApiException(error, "the coordinator refuses to end the membership");
              }
              return null;
            })
        .recover(
            cause ->
                attempt < LEAVE_ATTEMPTS && MemberRequests.isCuredByWaiting(cause)
                    ? retryPause().compose(over -> tellLeaving(memberId, attempt + 1))
                    : Future.succeededFuture());
  }

  private void end() {
    Set<TopicPartition> held = ownership.held();
    ended = true;
    core.end();
    effects.clear();
    topics.end();
    commits.drop(held);
    cluster.loop().vertx().cancelTimer(timer);
  }

  // ---- what the core decides

  private void perform(List<MemberEffect> decided) {
    if (choice.isClassic() ? classicCore.isStable() : core.committer().isPresent()) {
      state = ConsumerStatus.State.RUNNING;
    } else if (state == ConsumerStatus.State.RUNNING) {
      state = ConsumerStatus.State.REBALANCING;
    }
    effects.addAll(decided);
    if (performing) {
      return; // The listener has called this member: what it causes comes after the rest.
    }
    performing = true;
    try {
      while (!effects.isEmpty()) {
        perform(effects.remove());
      }
    } catch (RuntimeException bug) { // Otherwise, heartbeats would just end.
      onFailure(bug);
    } finally {
      performing = false;
    }
    if (core.committer().isPresent()) {
      choice.onJoined();
    }
    commits.sendNext();
    schedule();
  }

  private void schedule() {
    cluster.loop().vertx().cancelTimer(timer);
    long dueMs = core.nextDeadlineMs();
    timer =
        dueMs == Long.MAX_VALUE
            ? NO_TIMER
            : cluster
                .loop()
                .vertx()
                .setTimer(Math.max(1, dueMs - nowMs()), due -> perform(core.onTick(nowMs())));
  }

  private void perform(MemberEffect effect) {
    switch (effect) {
      case EpochHeartbeat heartbeat -> tell(heartbeat.turn(), sendUnlessClassic(heartbeat));
      case ReleaseInstanceId release ->
          tell(release.turn(), epochCalls.release(epochCore, release));
      case Join join -> tell(join.turn(), joinWithAssignorOfGroup(join));
      case Sync sync -> calls.sync(sync).onSuccess(this::perform);
      case Heartbeat heartbeat -> calls.heartbeat(heartbeat).onSuccess(this::perform);
      case Plan plan -> {
        MemberCore asking = classicCore;
        calls
            .told(
                plan.turn(),
                own.map(assignor -> leader.plan(plan, assignor))
                    .orElseGet(() -> leader.plan(plan))
                    .map(planned -> asking.onPlanned(plan.turn(), planned, nowMs())))
            .onSuccess(this::perform);
      }
      case ForgetCoordinator _ -> coordinator.forget();
      case Compare compare -> {
        if (membership.instanceId().isPresent()) { // Others get no assignment without a rebalance.
          topics.compare(compare.topics());
        }
      }
      case Begin begin -> begin(begin, false);
      case Start start -> start(start);
      case Tell tell ->
          own.orElseThrow().onShare(new Share(ownership.running(), tell.userData().duplicate()));
      case Stop stop -> stop(stop);
      case Lose lose -> lose(lose.partitions(), lose.reason());
      case Fail(ApiException cause) -> changeProtocolOrFail(cause);
    }
  }

  /** A classic group counts as one that refuses the consumer protocol. */
  private Future<List<MemberEffect>> sendUnlessClassic(EpochHeartbeat heartbeat) {
    EpochMemberCore asking = epochCore;
    boolean joins = heartbeat.identity().generationId() == 0;
    Future<Boolean> isClassic =
        joins && !choice.mayConvertGroup()
            ? classicGroup.exists(settings.heartbeatTimeoutMs())
            : Future.succeededFuture(false);
    return isClassic.compose(
        classic ->
            classic || ended
                ? Future.succeededFuture(
                    asking.onRefused(heartbeat.turn(), ErrorCode.GROUP_ID_NOT_FOUND, nowMs()))
                : epochCalls.heartbeat(asking, heartbeat, topics.subscribed()));
  }

  private Future<List<MemberEffect>> joinWithAssignorOfGroup(Join join) {
    if (own.isPresent()) {
      return calls.join(join, topics.subscribed(), Optional.empty());
    }
    CoordinatorCalls asking = calls;
    return classicGroup
        .assignor(settings.heartbeatTimeoutMs())
        .compose(
            assignor ->
                ended
                    ? Future.succeededFuture(List.of())
                    : asking.join(join, topics.subscribed(), assignor));
  }

  private void tell(int turn, Future<List<MemberEffect>> answer) {
    CoordinatorCalls.told(core, turn, answer).onSuccess(this::perform);
  }

  private void changeProtocolOrFail(ApiException cause) {
    Optional<GroupType> actual = epochCalls.typeWithoutConsumers();
    if (cause.errorCode() == ErrorCode.GROUP_ID_NOT_FOUND && actual.isPresent()) {
      onFailure(new Refusals(membership, settings).explain(actual.get()));
      return;
    }
    if (!choice.onFailed(cause.errorCode())) {
      onFailure(cause);
      return;
    }
    if (choice.isFirstChange()) {
      LOG.info(
          "Group {}: trying the {} protocol, because {}",
          membership.group(),
          choice.isClassic() ? "classic" : "consumer",
          cause.errorCode() == ErrorCode.GROUP_ID_NOT_FOUND
              ? "it is no group of the consumer protocol"
              : "the coordinator answers " + cause.errorCode());
    }
    newCore();
    perform(core.start(nowMs()));
  }

  /**
   * @param again whether it has failed before: then partitions without a leader must not hold back
   *     the others any longer
   */
  private void begin(Begin begin, boolean again) {
    beginning
        .begin(begin.identity(), begin.topics(), again)
        .onSuccess(begun -> perform(classicCore.onBegun(begin.identity(), nowMs())))
        .onFailure(
            cause -> {
              // After another rebalance, the new leader does it.
              if (core.committer().equals(Optional.of(begin.identity()))) {
                LOG.warn(
                    "Group {} can't begin with {} yet: {}",
                    membership.group(),
                    Names.some(begin.topics()),
                    cause.getMessage());
                retryPause().onSuccess(over -> begin(begin, true));
              }
            });
  }

  private void start(Start start) {
    if (own.isPresent()) {
      ownership.onStarted(start.number(), start.partitions());
    } else {
      startingPoints.find(start);
    }
  }

  /** Other members don't wait for the listener forever. */
  private void stop(Stop stop) {
    Future<Void> finished = listener.onRevoked(stop.partitions(), stop.reason());
    Promise<Void> over = Promise.promise();
    Vertx vertx = cluster.loop().vertx();
    long timeout = vertx.setTimer(settings.rebalanceTimeoutMs(), late -> over.tryComplete());
    finished.onComplete(
        done -> {
          vertx.cancelTimer(timeout);
          over.tryComplete();
        });
    over.future()
        .onComplete(
            done -> {
              if (ended) {
                return;
              }
              List<MemberEffect> next = core.onStopped(stop.number(), nowMs());
              Set<TopicPartition> gone = new HashSet<>(stop.partitions());
              gone.removeIf(ownership::isWithListener);
              if (finished.isComplete()) {
                commits.drop(gone);
              } else {
                lose(gone, "they were not given away in time");
              }
              perform(next);
            });
  }

  private void lose(Set<TopicPartition> partitions, String reason) {
    commits.drop(partitions);
    listener.onLost(partitions, reason);
  }

  private void onFailure(Throwable cause) {
    if (!ended) {
      leave();
      listener.onFailed(cause);
    }
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }

  private Future<Void> retryPause() {
    return cluster.pause(cluster.settings().backoff().constantMs(RETRY_MS));
  }
}
