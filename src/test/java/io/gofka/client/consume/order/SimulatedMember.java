package io.gofka.client.consume.order;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.consume.order.HandlingRules.Order;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.common.TopicPartition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** A process with a consumer: the real decisions, and handlers that end when the test says so. */
final class SimulatedMember {
  /** A task at which a handler works. */
  private static final class Running {
    final HandlerTask task;
    int done;
    Set<Object> lanes = Set.of();

    Running(HandlerTask task) {
      this.task = task;
    }
  }

  final Consumption consumption;
  final Set<TopicPartition> partitions = new HashSet<>();
  private final SimulatedGroup group;
  private final HandlingRules rules;
  private final SimulatedSource source;
  private final List<Running> running = new ArrayList<>();
  private final Set<Object> busyLanes = new HashSet<>();
  private final Map<PartitionStay, Map<Object, Long>> lastOfLane = new HashMap<>();

  SimulatedMember(SimulatedGroup group, HandlingRules rules, HandlerPolicy policy) {
    this.group = group;
    this.rules = rules;
    this.source = new SimulatedSource(group.logs);
    this.consumption = new Consumption(rules, policy, source);
  }

  void assign(SimulatedLog log) {
    partitions.add(log.partition);
    source.seek(log.partition, log.committedOffset);
    consumption.begin(consumption.onAssigned(log.partition));
    consumption.onRecords(log.partition);
  }

  void pauseOrResumeOne(Random random) {
    TopicPartition partition = new TopicPartition("t", random.nextInt(group.logs.size()));
    if (random.nextBoolean()) {
      consumption.pause(partition);
    } else {
      consumption.resume(partition);
    }
  }

  private boolean isPaused(PendingRecord record) {
    return consumption.isKnown(record.stay) && consumption.paused().contains(record.partition());
  }

  void start(long nowMs) {
    List<HandlerTask> tasks;
    do {
      tasks = consumption.start(nowMs);
      for (HandlerTask task : tasks) {
        task.records.forEach(record -> assertFalse(isPaused(record), "a paused record starts"));
        Running started = new Running(task);
        running.add(started);
        begin(started);
      }
    } while (!tasks.isEmpty());
    consumption
        .nextMs()
        .ifPresent(atMs -> assertTrue(atMs > nowMs, "start() has left something undone"));
    if (rules.order() != Order.NONE) {
      long handlers =
          running.stream().filter(each -> each.task.kind != HandlerTask.Kind.DEAD_LETTER).count();
      assertTrue(handlers <= rules.handlers(), () -> handlers + " handlers run at once");
    }
  }

  private void begin(Running each) {
    List<PendingRecord> now =
        each.task.kind == HandlerTask.Kind.EACH
            ? List.of(each.task.records.get(each.done))
            : each.task.records;
    each.lanes = new HashSet<>();
    now.forEach(record -> each.lanes.add(laneOf(record)));
    for (Object lane : each.lanes) {
      assertTrue(busyLanes.add(lane), () -> "two handlers at once for " + lane);
    }
  }

  private void onHandled(PendingRecord record) {
    Long before =
        lastOfLane
            .computeIfAbsent(record.stay, stay -> new HashMap<>())
            .put(laneOf(record), record.offset);
    assertTrue(
        before == null || before < record.offset,
        () -> record.stay.partition + "@" + record.offset + " is handled after " + before);
    group.onHandled(record.stay.partition, record.offset);
  }

  /** What must not be handled at the same time. */
  private Object laneOf(PendingRecord record) {
    if (rules.order() == Order.PARTITION) {
      return record.stay.partition;
    }
    byte[] key = record.stored().key();
    return rules.order() == Order.NONE || key == null
        ? record
        : new String(key, StandardCharsets.UTF_8);
  }

  /** One of the handlers ends. */
  void step(Random random, double failures, long nowMs) {
    if (running.isEmpty()) {
      return;
    }
    Running each = running.get(random.nextInt(running.size()));
    busyLanes.removeAll(each.lanes);
    if (rules.order() != Order.NONE && random.nextDouble() < failures) {
      running.remove(each);
      if (each.task.kind != HandlerTask.Kind.DEAD_LETTER && group.isRegistryAway()) {
        Throwable away = GofkaException.Unavailable.inCodec("the registry is away", null);
        NextStep next = consumption.onFailed(each.task, each.done, away, nowMs).next();
        assertTrue(next != NextStep.SKIP && next != NextStep.DEAD_LETTER, "a good record is lost");
        return;
      }
      HandlerFailure failure =
          consumption.onFailed(each.task, each.done, new IllegalStateException("test"), nowMs);
      if (failure.next() == NextStep.SKIP) {
        group.onHandled(failure.partition(), failure.offset());
      }
      return;
    }
    int all = each.task.records.size();
    int done = each.task.kind == HandlerTask.Kind.EACH ? each.done + 1 : all;
    each.task.records.subList(each.done, done).forEach(this::onHandled);
    each.done = done;
    if (done == all || each.task.isInterrupted() || random.nextInt(5) == 0) {
      running.remove(each);
      consumption.onOver(each.task, done, nowMs);
      if (rules.order() == Order.NONE) {
        consumption.addHandlers(1);
      }
    } else {
      begin(each);
    }
  }

  boolean isIdle() {
    return running.isEmpty();
  }
}
