package io.gofka.client.group;

import io.gofka.client.group.ConsumerProtocol.Subscribed;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.group.assign.Assignor;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.Heartbeat;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.coordinator.group.message.SyncGroupResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;

/**
 * A process of {@link GroupWorld} with a member as other clients have them: it gives up everything
 * before it joins, and assigns without a mark when it leads.
 */
final class EagerProcess implements GroupWorld.GroupProcess {
  private static final int REQUEST_TIMEOUT_MS = 2_000;

  private final GroupWorld world;
  private final int index;
  private final List<Assignor> assignors;
  private int turn;
  private boolean running;
  private String memberId = "";
  private int generationId = -1;
  private final Set<TopicPartition> owned = new TreeSet<>();
  private int owner;

  EagerProcess(GroupWorld world, int index, List<Assignor> assignors) {
    this.world = world;
    this.index = index;
    this.assignors = assignors;
  }

  @Override
  public void start() {
    crash();
    running = true;
    owner = world.nextOwner();
    join();
  }

  @Override
  public void crash() {
    turn++;
    running = false;
    memberId = "";
    owned.clear();
  }

  @Override
  public void leave() {
    world.ask(
        new LeaveGroup(
            GroupWorld.GROUP,
            List.of(new LeaveGroup.Leaving(memberId, Optional.empty(), Optional.empty()))),
        left -> {});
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
    return "eager " + index + " " + owned();
  }

  private void after(long ms, Runnable action) {
    int current = turn;
    world.after(
        ms,
        () -> {
          if (current == turn) {
            action.run();
          }
        });
  }

  /** Sends a request; what comes after another one is ignored. */
  private void ask(Object request, int timeoutMs, Consumer<Object> onAnswer) {
    int current = ++turn;
    world.ask(
        request,
        answer -> {
          if (current == turn) {
            onAnswer.accept(answer);
          }
        });
    after(timeoutMs, this::join);
  }

  private void join() {
    owned.clear();
    Subscribed subscribed =
        new Subscribed(Set.of(GroupWorld.TOPIC), Set.of(), Set.of(), generationId, "");
    ask(
        new JoinGroup(
            GroupWorld.GROUP,
            memberId,
            Optional.empty(),
            "eager-" + index,
            "/127.0.0.1",
            GroupWorld.SETTINGS.sessionTimeoutMs(),
            GroupWorld.SETTINGS.rebalanceTimeoutMs(),
            ConsumerProtocol.TYPE,
            assignors.stream()
                .map(
                    assignor ->
                        new JoinGroup.Protocol(
                            assignor.protocolName(),
                            Bytes.copyOf(ConsumerProtocol.subscription(assignor, subscribed))))
                .toList(),
            true,
            false,
            Optional.empty()),
        GroupWorld.SETTINGS.rebalanceTimeoutMs() + REQUEST_TIMEOUT_MS,
        answer -> onJoined((JoinGroupResult) answer));
  }

  private void onJoined(JoinGroupResult result) {
    if (result.error() == ErrorCode.MEMBER_ID_REQUIRED) {
      memberId = result.memberId();
      join();
    } else if (result.error() != ErrorCode.NONE) {
      onError(result.error());
    } else {
      memberId = result.memberId();
      Joined joined = ClientProcess.joined(result);
      sync(joined, joined.assigns() ? assign(joined) : Map.of());
    }
  }

  private Map<String, Bytes> assign(Joined joined) {
    Map<String, List<TopicPartition>> assignment =
        joined.assignor().assign(Map.of(GroupWorld.TOPIC, world.partitions), joined.members());
    Set<TopicPartition> owned =
        joined.assignor().isEager() ? Set.of() : Sharing.notYetFree(assignment, joined.members());
    Map<String, Bytes> encoded = new HashMap<>();
    assignment.forEach(
        (id, partitions) ->
            encoded.put(
                id,
                Bytes.copyOf(
                    org.apache.kafka.clients.consumer.internals.ConsumerProtocol
                        .serializeAssignment(
                            new Assignment(
                                partitions.stream()
                                    .filter(each -> !owned.contains(each))
                                    .map(
                                        each ->
                                            new org.apache.kafka.common.TopicPartition(
                                                each.topic(), each.partition()))
                                    .toList()))
                        .array())));
    return encoded;
  }

  private void sync(Joined joined, Map<String, Bytes> assignments) {
    ask(
        new SyncGroup(
            GroupWorld.GROUP,
            joined.generationId(),
            memberId,
            Optional.empty(),
            Optional.of(ConsumerProtocol.TYPE),
            Optional.of(joined.assignor().protocolName()),
            assignments),
        GroupWorld.SETTINGS.rebalanceTimeoutMs() + REQUEST_TIMEOUT_MS,
        answer -> {
          SyncGroupResult result = (SyncGroupResult) answer;
          if (result.error() == ErrorCode.NONE) {
            generationId = joined.generationId();
            turn++;
            begin(ConsumerProtocol.assignment(result.assignment().toByteBuf()).partitions());
          } else {
            onError(result.error());
          }
        });
  }

  private void begin(Set<TopicPartition> partitions) {
    int current = turn;
    world.fetch(
        partitions,
        offsets -> {
          if (current == turn) {
            owned.addAll(partitions);
            world.onOwned(owner, partitions);
            heartbeat();
          }
        });
    after(
        REQUEST_TIMEOUT_MS,
        () -> {
          if (!owned.containsAll(partitions)) {
            begin(partitions);
          }
        });
  }

  private void heartbeat() {
    Map<TopicPartition, Long> offsets = new TreeMap<>();
    owned.forEach(partition -> offsets.put(partition, world.nextOffset(owner)));
    if (!offsets.isEmpty()) {
      Identity identity = new Identity(memberId, generationId);
      world.commit(
          ClientProcess.commitRequest(identity, Optional.empty(), offsets), committed -> {});
    }
    ask(
        new Heartbeat(GroupWorld.GROUP, generationId, memberId, Optional.empty()),
        REQUEST_TIMEOUT_MS,
        answer -> {
          if (answer == ErrorCode.NONE) {
            after(GroupWorld.SETTINGS.heartbeatIntervalMs(), this::heartbeat);
          } else {
            onError((ErrorCode) answer);
          }
        });
  }

  private void onError(ErrorCode error) {
    if (error == ErrorCode.UNKNOWN_MEMBER_ID) {
      memberId = "";
    }
    turn++;
    owned.clear();
    after(50, this::join);
  }
}
