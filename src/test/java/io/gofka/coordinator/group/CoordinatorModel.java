package io.gofka.coordinator.group;

import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.consumer.ConsumerHeartbeat;
import io.gofka.coordinator.group.consumer.DescribeConsumerGroups;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.Heartbeat;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.coordinator.group.story.StoryStore;
import io.gofka.coordinator.group.table.ClusterView;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.runtime.CoordinatorCore;
import io.gofka.coordinator.runtime.Effect;
import io.gofka.coordinator.runtime.Effect.Answer;
import io.gofka.coordinator.runtime.Effect.Append;
import io.gofka.coordinator.runtime.Effect.Refusal;
import io.gofka.coordinator.runtime.Moment;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.platform.config.BrokerConfig;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The broker's group coordinator with its log, in virtual time, for simulations of clients. Another
 * broker can take over; it knows what had been committed to the log.
 */
public final class CoordinatorModel {
  private static final long RETENTION_MS = 600_000_000;
  private static final int COMMIT_TIMEOUT_MS = 5_000;

  /** Time and timers of the simulation. */
  public interface World {
    long nowMs();

    void at(long atMs, Runnable action);

    /** How long it takes until the next append is committed. */
    long appendDelayMs();
  }

  private final World world;
  private final ClusterView cluster;
  private final GroupSettings settings;
  private final List<GroupRecord> log = new ArrayList<>();
  private final Deque<Append<GroupRecord>> appends = new ArrayDeque<>();
  private final Map<Long, Consumer<Object>> waiting = new HashMap<>();
  private CoordinatorCore<GroupRecord, GroupCoordinator> core;
  private boolean isUp;
  private boolean appending;
  private int incarnation;
  private long lastRequestId;
  private long lastMember;

  public CoordinatorModel(World world, int initialDelayMs) {
    this(world, initialDelayMs, ClusterImage.EMPTY, BrokerConfig.DEFAULTS);
  }

  /** With topics and settings for the consumer protocol. */
  public CoordinatorModel(
      World world, int initialDelayMs, ClusterImage image, BrokerConfig broker) {
    this.cluster = new ClusterView(() -> image, new EffectiveConfigs(broker, 1));
    this.world = world;
    this.settings =
        new GroupSettings(
            RETENTION_MS,
            10_000,
            COMMIT_TIMEOUT_MS,
            5 << 20,
            0,
            4_096,
            initialDelayMs,
            1_000,
            60_000,
            1_000,
            broker);
    start();
  }

  private void start() {
    core =
        new CoordinatorCore<>(
            new GroupCoordinator(
                settings, prefix -> prefix + "-" + ++lastMember, cluster, new StoryStore()),
            COMMIT_TIMEOUT_MS);
    log.forEach(core::replay);
    isUp = true;
    perform(core.onLoaded(moment()));
  }

  /** Another broker takes over after a while. Who waits gets no answer. */
  public void failOver(long afterMs) {
    if (isUp) {
      isUp = false;
      incarnation++;
      appending = false;
      appends.clear();
      waiting.clear();
      world.at(world.nowMs() + afterMs, this::start);
    }
  }

  public boolean isUp() {
    return isUp;
  }

  /**
   * Handles a request of this package.
   *
   * @param reply called when there is an answer: its result, or an ErrorCode
   */
  public void ask(Object request, Consumer<Object> reply) {
    long id = ++lastRequestId;
    waiting.put(id, reply);
    perform(core.onRequest(id, (groups, step, same) -> pass(groups, step, id, request), moment()));
  }

  private static void pass(
      GroupCoordinator groups,
      io.gofka.coordinator.runtime.Step<GroupRecord> step,
      long id,
      Object request) {
    switch (request) {
      case JoinGroup join -> groups.classic().join(step, id, join);
      case SyncGroup sync -> groups.classic().sync(step, id, sync);
      case Heartbeat heartbeat -> groups.classic().heartbeat(step, id, heartbeat);
      case LeaveGroup leave -> groups.classic().leave(step, id, leave);
      case ConsumerHeartbeat heartbeat -> groups.consumers().heartbeat(step, id, heartbeat);
      case DescribeConsumerGroups describe ->
          groups.consumers().describe(step, id, describe.groupIds().get(0));
      default -> groups.commitOffsets(step, id, (CommitOffsets) request);
    }
  }

  /** The committed offsets; partitions without one are missing. */
  public Map<TopicPartition, Long> committed(String group, Collection<TopicPartition> partitions) {
    List<FetchOffsets.Partition> asked =
        partitions.stream().map(each -> new FetchOffsets.Partition(each, Uuids.ZERO)).toList();
    Map<TopicPartition, Long> offsets = new HashMap<>();
    core.machine()
        .fetchOffsets(new FetchOffsets.Query(group, Optional.of(asked)))
        .offsets()
        .forEach(
            each -> {
              if (each.offset() >= 0) {
                offsets.put(each.partition(), each.offset());
              }
            });
    return offsets;
  }

  private Moment moment() {
    return new Moment(world.nowMs(), 1_700_000_000_000L + world.nowMs());
  }

  private void perform(List<Effect<GroupRecord>> effects) {
    for (Effect<GroupRecord> effect : effects) {
      switch (effect) {
        case Answer<GroupRecord> answer -> answer(answer.requestId(), answer.reply());
        case Refusal<GroupRecord> refusal ->
            answer(refusal.requestId(), refusal.reason().errorCode());
        case Append<GroupRecord> append -> appends.add(append);
        default -> {}
      }
    }
    appendNext();
    tickLater();
  }

  private void answer(long requestId, Object reply) {
    Consumer<Object> waits = waiting.remove(requestId);
    if (waits != null) {
      waits.accept(reply);
    }
  }

  private void appendNext() {
    if (!appending && !appends.isEmpty()) {
      appending = true;
      later(
          world.nowMs() + world.appendDelayMs(),
          () -> {
            appending = false;
            Append<GroupRecord> append = appends.remove();
            log.addAll(append.records());
            perform(core.onAppended(append.writeId(), moment()));
          });
    }
  }

  private void tickLater() {
    OptionalLong next = core.nextDeadlineMs();
    if (next.isPresent()) {
      later(
          next.getAsLong(),
          () -> {
            if (next.equals(core.nextDeadlineMs())) {
              perform(core.onTick(moment()));
            }
          });
    }
  }

  private void later(long atMs, Runnable action) {
    int current = incarnation;
    world.at(
        atMs,
        () -> {
          if (current == incarnation) {
            action.run();
          }
        });
  }
}
