package io.gofka.coordinator.group;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.DescribeGroups;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.GroupState;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.story.StoryStore;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadata;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadataRecord;
import io.gofka.coordinator.group.table.GroupRecord.OffsetRecord;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.runtime.CoordinatorCore;
import io.gofka.coordinator.runtime.Effect;
import io.gofka.coordinator.runtime.Effect.Answer;
import io.gofka.coordinator.runtime.Effect.Append;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The coordinator's side of {@link GroupSimulation}: a core, its log, and what can go wrong between
 * them. An append may be refused, and when the broker fails, a prefix of those under way is in the
 * log of the next one.
 */
final class SimulatedBroker {
  /** A request for the coordinator, under the id that its answer will carry. */
  interface Call extends CoordinatorCore.Request<GroupRecord, GroupCoordinator> {}

  /** Reading the log is what takes the time. */
  private static final int APPENDS_PER_REPLAY = 7;

  private final GroupSimulation world;
  private final GroupSettings settings;
  private final List<GroupRecord> log = new ArrayList<>();
  private final Deque<Append<GroupRecord>> inFlight = new ArrayDeque<>();
  private final Map<Long, Consumer<Object>> waiting = new HashMap<>();
  private CoordinatorCore<GroupRecord, GroupCoordinator> core;
  private boolean up;
  private int incarnation;
  private long nextRequestId;
  private long nextMemberNumber;
  private boolean appending;
  private int numAppends;

  /** The generation that the latest answer to a join has told. */
  private int latestGeneration;

  /** Whether memory and log may differ in the members, because a record of them was refused. */
  private boolean diverged;

  SimulatedBroker(GroupSimulation world, GroupSettings settings) {
    this.world = world;
    this.settings = settings;
  }

  boolean up() {
    return up;
  }

  int latestGeneration() {
    return latestGeneration;
  }

  int numWaiting() {
    return waiting.size();
  }

  GroupCoordinator core() {
    return core.machine();
  }

  void call(Call call, Consumer<Object> reply) {
    long requestId = nextRequestId++;
    waiting.put(requestId, reply);
    perform(core.onRequest(requestId, call, world.moment()));
  }

  /** An offset is in the log before the first coordinator reads it. */
  void committedBefore(int partition, long offset) {
    log.add(
        new OffsetRecord(
            GroupSimulation.GROUP,
            new TopicPartition(GroupSimulation.TOPIC, partition),
            Optional.of(
                new GroupRecord.CommittedOffset(
                    offset,
                    -1,
                    "",
                    world.moment().timestampMs(),
                    OptionalLong.empty(),
                    Uuids.ZERO))));
  }

  void start() {
    core = loaded();
    up = true;
    diverged = false;
    // A generation that was not saved was not assigned either, and its number may come again.
    latestGeneration = 0;
    for (GroupRecord record : log) {
      if (record instanceof GroupMetadataRecord group) {
        latestGeneration = group.value().map(GroupMetadata::generationId).orElse(0);
      }
    }
    perform(core.onLoaded(world.moment()));
    world.checkAcknowledged();
  }

  private CoordinatorCore<GroupRecord, GroupCoordinator> loaded() {
    CoordinatorCore<GroupRecord, GroupCoordinator> fresh =
        new CoordinatorCore<>(
            new GroupCoordinator(
                settings,
                prefix -> prefix + "-" + nextMemberNumber++,
                CoordinatorDriver.NO_CLUSTER,
                new StoryStore()),
            settings.offsetsCommitTimeoutMs());
    log.forEach(fresh::replay);
    return fresh;
  }

  /** Another broker takes over after a while. Nobody who waits is answered. */
  void failOver(long afterMs) {
    if (!up) {
      return;
    }
    up = false;
    incarnation++;
    int survivors = world.random().nextInt(inFlight.size() + 1);
    for (int i = 0; i < survivors; i++) {
      log.addAll(inFlight.remove().records());
    }
    inFlight.clear();
    waiting.clear();
    appending = false;
    world.after(afterMs, this::start);
  }

  private void perform(List<Effect<GroupRecord>> effects) {
    for (Effect<GroupRecord> effect : effects) {
      if (effect instanceof Answer<GroupRecord> answer) {
        Consumer<Object> reply = waiting.remove(answer.requestId());
        world.check(reply != null, "request " + answer.requestId() + " is answered again");
        if (answer.reply() instanceof JoinGroupResult joined && joined.error() == ErrorCode.NONE) {
          world.check(
              joined.generationId() >= latestGeneration,
              "generation " + joined.generationId() + " after " + latestGeneration);
          latestGeneration = joined.generationId();
        }
        reply.accept(answer.reply());
      } else if (effect instanceof Append<GroupRecord> append) {
        inFlight.add(append);
      }
    }
    maybeAppend();
    armTick();
  }

  private void maybeAppend() {
    if (appending || inFlight.isEmpty() || !up) {
      return;
    }
    appending = true;
    int now = incarnation;
    world.after(world.appendDelayMs(), () -> onAppended(now));
  }

  private void onAppended(int appendedBy) {
    if (appendedBy != incarnation || !up) {
      return;
    }
    appending = false;
    Append<GroupRecord> append = inFlight.remove();
    if (world.refusesAppends() && world.random().nextInt(50) == 0) {
      diverged = true;
      perform(
          core.onAppendRefused(
              append.writeId(), ErrorCode.COORDINATOR_NOT_AVAILABLE, world.moment()));
    } else {
      log.addAll(append.records());
      if (append.records().stream().noneMatch(OffsetRecord.class::isInstance)) {
        diverged = false;
      }
      perform(core.onAppended(append.writeId(), world.moment()));
    }
    if (++numAppends % APPENDS_PER_REPLAY == 0) {
      checkAgainstReplay();
    }
  }

  private void armTick() {
    OptionalLong next = core.nextDeadlineMs();
    if (next.isPresent()) {
      int now = incarnation;
      world.at(
          next.getAsLong(),
          () -> {
            if (now == incarnation && up && next.equals(core.nextDeadlineMs())) {
              perform(core.onTick(world.moment()));
            }
          });
    }
  }

  /** What is durable is what another coordinator finds in the log: no more, no less. */
  void checkAgainstReplay() {
    GroupCoordinator other = loaded().machine();
    world.check(
        core().offsetsSnapshot().equals(other.offsetsSnapshot()),
        "offsets in memory "
            + core().offsetsSnapshot()
            + " are not those of the log "
            + other.offsetsSnapshot());
    DescribeGroups.Described mine = core().describe(GroupSimulation.GROUP);
    boolean settled = inFlight.isEmpty() && !diverged;
    if (settled && mine.state() == GroupState.STABLE) {
      world.check(
          byId(mine).equals(byId(other.describe(GroupSimulation.GROUP))),
          "members in memory are not those of the log");
    }
  }

  private static Map<String, DescribeGroups.Member> byId(DescribeGroups.Described group) {
    Map<String, DescribeGroups.Member> members = new TreeMap<>();
    group.members().forEach(member -> members.put(member.memberId(), member));
    return members;
  }

  long committed(int partition) {
    FetchOffsets.Partition asked =
        new FetchOffsets.Partition(
            new TopicPartition(GroupSimulation.TOPIC, partition), Uuids.ZERO);
    return core()
        .fetchOffsets(new FetchOffsets.Query(GroupSimulation.GROUP, Optional.of(List.of(asked))))
        .offsets()
        .get(0)
        .offset();
  }
}
