package io.gofka.client.group;

import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.group.ConsumerProtocol.Subscribed;
import io.gofka.client.group.MemberEffect.Begin;
import io.gofka.client.group.MemberEffect.Compare;
import io.gofka.client.group.MemberEffect.EpochHeartbeat;
import io.gofka.client.group.MemberEffect.Fail;
import io.gofka.client.group.MemberEffect.ForgetCoordinator;
import io.gofka.client.group.MemberEffect.Heartbeat;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.group.MemberEffect.Join;
import io.gofka.client.group.MemberEffect.Lose;
import io.gofka.client.group.MemberEffect.Plan;
import io.gofka.client.group.MemberEffect.ReleaseInstanceId;
import io.gofka.client.group.MemberEffect.Start;
import io.gofka.client.group.MemberEffect.Stop;
import io.gofka.client.group.MemberEffect.Sync;
import io.gofka.client.group.MemberEffect.Tell;
import io.gofka.client.group.assign.Assignor;
import io.gofka.client.group.assign.Subscriber;
import io.gofka.client.value.Place;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.consumer.DescribeConsumerGroups;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.coordinator.group.message.SyncGroupResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A process of {@link GroupWorld} with a member of this client: a {@link ProtocolCore} and {@link
 * CommitQueue} decide, and a simulated consumer moves on and commits.
 */
final class ClientProcess implements GroupWorld.GroupProcess {
  private static final int REQUEST_TIMEOUT_MS = 2_000;

  private final GroupWorld world;
  private final int index;
  private final Optional<String> instanceId;
  private final EpochRequests epochRequests;
  private ProtocolCore core;
  private Ownership ownership;
  private CommitQueue<Long> commits;
  private int incarnation;
  private boolean running;

  private final Set<TopicPartition> owned = new TreeSet<>();
  private int owner;

  ClientProcess(GroupWorld world, int index, boolean isStatic) {
    this.world = world;
    this.index = index;
    this.instanceId = isStatic ? Optional.of("instance-" + index) : Optional.empty();
    this.epochRequests = new EpochRequests(world.topicId, instanceId);
  }

  // ---- life

  @Override
  public void start() {
    crash();
    running = true;
    owner = world.nextOwner();
    Membership membership =
        new Membership(
            GroupWorld.GROUP,
            instanceId,
            new Subscription.ToTopic(GroupWorld.TOPIC),
            new Place.Earliest(),
            "");
    Refusals refusals = new Refusals(membership, GroupWorld.SETTINGS);
    ownership = new Ownership();
    core =
        world.protocols == GroupWorld.Protocols.CLASSIC
                || (world.protocols == GroupWorld.Protocols.BOTH && world.random.nextBoolean())
            ? new MemberCore(
                ownership, GroupWorld.SETTINGS, refusals, RetryBackoff.UNSET, world.random)
            : new EpochMemberCore(
                "m" + owner,
                ownership,
                GroupWorld.SETTINGS,
                refusals,
                RetryBackoff.UNSET,
                world.random);
    commits = new CommitQueue<>();
    perform(core.start(world.nowMs()));
    after(world.random.nextInt(1_000), this::consume);
  }

  @Override
  public void crash() {
    incarnation++;
    running = false;
    owned.clear();
  }

  @Override
  public void leave() {
    if (core instanceof EpochMemberCore) {
      world.ask(epochRequests.leave(core.memberId()), left -> {});
    } else if (instanceId.isEmpty()) {
      world.ask(
          new LeaveGroup(
              GroupWorld.GROUP,
              List.of(new LeaveGroup.Leaving(core.memberId(), Optional.empty(), Optional.empty()))),
          left -> {});
    }
    crash();
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public Set<TopicPartition> owned() {
    return Set.copyOf(owned);
  }

  @Override
  public String toString() {
    return "ours " + index + " " + owned() + (core == null ? "" : " " + core);
  }

  private void after(long ms, Runnable action) {
    int current = incarnation;
    world.after(
        ms,
        () -> {
          if (current == incarnation) {
            action.run();
          }
        });
  }

  // ---- what the core wants

  private void perform(List<MemberEffect> effects) {
    effects.forEach(this::perform);
    sendCommits();
    long dueMs = core.nextDeadlineMs();
    if (dueMs < Long.MAX_VALUE) {
      after(
          Math.max(1, dueMs - world.nowMs()),
          () -> {
            if (world.nowMs() >= core.nextDeadlineMs()) {
              perform(core.onTick(world.nowMs()));
            }
          });
    }
  }

  private void perform(MemberEffect effect) {
    switch (effect) {
      case EpochHeartbeat beat ->
          ask(
              beat.turn(),
              epochRequests.heartbeat(beat),
              answer -> onHeartbeat(beat, answer),
              false);
      case ReleaseInstanceId release -> {
        var describe = new DescribeConsumerGroups(List.of(GroupWorld.GROUP));
        ask(release.turn(), describe, answer -> release(release, answer), false);
      }
      case Join join ->
          ask(join.turn(), joinRequest(join), answer -> onJoined(join.turn(), answer), true);
      case Plan plan -> {
        Map<String, Integer> topics = Map.of(GroupWorld.TOPIC, world.partitions);
        after(
            world.random.nextInt(50),
            () ->
                perform(
                    classic()
                        .onPlanned(
                            plan.turn(),
                            Sharing.share(plan, topics, Set.of(), any -> false),
                            world.nowMs())));
      }
      case Sync sync ->
          ask(sync.turn(), syncRequest(sync), answer -> onSynced(sync.turn(), answer), true);
      case Heartbeat heartbeat -> {
        Identity identity = heartbeat.identity();
        ask(
            heartbeat.turn(),
            new io.gofka.coordinator.group.message.Heartbeat(
                GroupWorld.GROUP, identity.generationId(), identity.memberId(), instanceId),
            answer ->
                perform(
                    answer == ErrorCode.NONE
                        ? classic().onHeartbeat(heartbeat.turn(), world.nowMs())
                        : core.onRefused(heartbeat.turn(), (ErrorCode) answer, world.nowMs())),
            false);
      }
      case Start start -> find(start);
      case Stop stop -> stop(stop);
      case Lose lose -> {
        owned.removeAll(lose.partitions());
        commits.drop(lose.partitions(), world.nowMs());
      }
      case Fail fail -> {
        // A late copy of an earlier join can take the place of a static member.
        world.check(
            fail.cause().errorCode() == ErrorCode.FENCED_INSTANCE_ID, fail.cause().getMessage());
        crash();
      }
      case ForgetCoordinator _, Begin _, Compare _, Tell _ -> {}
    }
  }

  private MemberCore classic() {
    return (MemberCore) core;
  }

  private void onHeartbeat(EpochHeartbeat beat, Object reply) {
    perform(
        reply instanceof MemberHeartbeat.Answer<?> answer
            ? ((EpochMemberCore) core)
                .onHeartbeat(beat.turn(), EpochRequests.answer(beat, answer), world.nowMs())
            : core.onRefused(beat.turn(), (ErrorCode) reply, world.nowMs()));
  }

  private void release(ReleaseInstanceId release, Object reply) {
    Optional<String> holder =
        reply instanceof DescribeConsumerGroups.Described group
            ? epochRequests.holderOfInstanceId(group)
            : Optional.empty();
    if (holder.isPresent() && !release.mayReplace() && !holder.get().equals(release.memberId())) {
      perform(core.onRefused(release.turn(), ErrorCode.FENCED_INSTANCE_ID, world.nowMs()));
    } else {
      holder.ifPresent(id -> world.ask(epochRequests.leave(id), left -> {}));
      perform(((EpochMemberCore) core).onReleased(release.turn(), world.nowMs()));
    }
  }

  private void ask(int turn, Object request, Consumer<Object> onAnswer, boolean waits) {
    int current = incarnation;
    boolean[] over = {false};
    world.ask(
        request,
        answer -> {
          if (current == incarnation && !over[0]) {
            over[0] = true;
            onAnswer.accept(answer);
          }
        });
    after(
        REQUEST_TIMEOUT_MS + (waits ? GroupWorld.SETTINGS.rebalanceTimeoutMs() : 0),
        () -> {
          if (!over[0]) {
            over[0] = true;
            perform(core.onNoAnswer(turn, world.nowMs()));
          }
        });
  }

  private JoinGroup joinRequest(Join join) {
    Subscribed subscribed =
        new Subscribed(
            Set.of(GroupWorld.TOPIC), join.owned(), join.previous(), join.generationId(), "");
    return new JoinGroup(
        GroupWorld.GROUP,
        join.memberId(),
        instanceId,
        "client-" + index,
        "/127.0.0.1",
        GroupWorld.SETTINGS.sessionTimeoutMs(),
        GroupWorld.SETTINGS.rebalanceTimeoutMs(),
        ConsumerProtocol.TYPE,
        Arrays.stream(Assignor.values())
            .map(
                assignor ->
                    new JoinGroup.Protocol(
                        assignor.protocolName(),
                        Bytes.copyOf(ConsumerProtocol.subscription(assignor, subscribed))))
            .toList(),
        true,
        true,
        Optional.of(join.reason()));
  }

  private void onJoined(int turn, Object answer) {
    if (answer instanceof ErrorCode error) {
      perform(core.onRefused(turn, error, world.nowMs()));
      return;
    }
    JoinGroupResult result = (JoinGroupResult) answer;
    perform(
        switch (result.error()) {
          case NONE -> classic().onJoined(turn, joined(result), world.nowMs());
          case MEMBER_ID_REQUIRED -> classic().onMemberId(turn, result.memberId(), world.nowMs());
          default -> core.onRefused(turn, result.error(), world.nowMs());
        });
  }

  static Joined joined(JoinGroupResult result) {
    Assignor assignor = Assignor.of(result.protocolName().orElseThrow()).orElseThrow();
    List<Subscriber> members = new ArrayList<>();
    for (JoinGroupResult.Member member : result.members()) {
      members.add(
          ConsumerProtocol.subscriber(
              assignor,
              member.memberId(),
              member.groupInstanceId(),
              member.metadata().toByteBuf()));
    }
    return new Joined(
        result.memberId(),
        result.generationId(),
        assignor,
        result.leaderId(),
        result.memberId().equals(result.leaderId()) && !result.skipAssignment(),
        members);
  }

  private SyncGroup syncRequest(Sync sync) {
    Map<String, Bytes> assignments = new HashMap<>();
    sync.assignments().forEach((id, bytes) -> assignments.put(id, Bytes.copyOf(bytes)));
    return new SyncGroup(
        GroupWorld.GROUP,
        sync.identity().generationId(),
        sync.identity().memberId(),
        instanceId,
        Optional.of(ConsumerProtocol.TYPE),
        Optional.of(sync.assignor().protocolName()),
        assignments);
  }

  private void onSynced(int turn, Object answer) {
    if (answer instanceof ErrorCode error) {
      perform(core.onRefused(turn, error, world.nowMs()));
      return;
    }
    SyncGroupResult result = (SyncGroupResult) answer;
    perform(
        result.error() == ErrorCode.NONE
            ? classic()
                .onSynced(
                    turn,
                    ConsumerProtocol.assignment(result.assignment().toByteBuf()),
                    world.nowMs())
            : core.onRefused(turn, result.error(), world.nowMs()));
  }

  // ---- consuming

  private void find(Start start) {
    Set<TopicPartition> open = new TreeSet<>(start.partitions());
    open.removeIf(partition -> !ownership.isStarting(start.number(), partition));
    if (open.isEmpty()) {
      return;
    }
    int current = incarnation;
    world.fetch(
        open,
        offsets -> {
          if (current == incarnation) {
            Set<TopicPartition> running = ownership.onStarted(start.number(), open);
            owned.addAll(running);
            world.onOwned(owner, running);
          }
        });
    after(REQUEST_TIMEOUT_MS, () -> find(start));
  }

  /** Handlers finish, and their offsets are committed; or it takes too long. */
  private void stop(Stop stop) {
    after(
        world.random.nextInt(world.random.nextInt(5) == 0 ? 12_000 : 300),
        () -> {
          commits.add(next(stop.partitions()), world.nowMs());
          sendCommits();
          after(
              world.random.nextInt(200),
              () -> {
                List<MemberEffect> effects = core.onStopped(stop.number(), world.nowMs());
                Set<TopicPartition> gone = new TreeSet<>(stop.partitions());
                gone.removeIf(ownership::isWithListener);
                commits.drop(gone, world.nowMs());
                owned.removeAll(gone);
                perform(effects);
              });
        });
  }

  private void consume() {
    commits.add(next(owned), world.nowMs());
    sendCommits();
    after(200 + world.random.nextInt(1_000), this::consume);
  }

  private Map<TopicPartition, Long> next(Set<TopicPartition> partitions) {
    Map<TopicPartition, Long> offsets = new TreeMap<>();
    for (TopicPartition partition : partitions) {
      if (owned.contains(partition)) {
        offsets.put(partition, world.nextOffset(owner));
      }
    }
    return offsets;
  }

  private void sendCommits() {
    Optional<Identity> identity = core.committer();
    Map<TopicPartition, Long> offsets = identity.isEmpty() ? Map.of() : commits.next();
    if (offsets.isEmpty()) {
      return;
    }
    int current = incarnation;
    boolean[] over = {false};
    world.commit(
        commitRequest(identity.get(), instanceId, offsets),
        answer -> {
          if (current == incarnation && !over[0]) {
            over[0] = true;
            onCommitted(identity.get(), List.copyOf(offsets.keySet()), (List<?>) answer);
          }
        });
    after(
        REQUEST_TIMEOUT_MS,
        () -> {
          if (!over[0]) {
            over[0] = true;
            commits.onAnswer(Map.of(), world.nowMs());
          }
        });
  }

  private void onCommitted(Identity identity, List<TopicPartition> partitions, List<?> answer) {
    Map<TopicPartition, ErrorCode> errors = new HashMap<>();
    for (int i = 0; i < partitions.size(); i++) {
      errors.put(partitions.get(i), (ErrorCode) answer.get(i));
    }
    commits.onAnswer(errors, world.nowMs());
    errors.values().stream()
        .filter(GroupOffsets::concernsMember)
        .findFirst()
        .ifPresent(error -> perform(core.onCommitRefused(identity, error, world.nowMs())));
  }

  static CommitOffsets commitRequest(
      Identity identity, Optional<String> instanceId, Map<TopicPartition, Long> offsets) {
    return new CommitOffsets(
        GroupWorld.GROUP,
        identity.generationId(),
        identity.memberId(),
        instanceId,
        OptionalLong.empty(),
        offsets.entrySet().stream()
            .map(
                each ->
                    new CommitOffsets.Offset(each.getKey(), Uuids.ZERO, each.getValue(), -1, ""))
            .toList());
  }
}
