package io.gofka.client.consume.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.consume.order.HandlingRules.Lists;
import io.gofka.client.consume.order.HandlingRules.Order;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * A group whose members come, go and crash, while partitions grow, move, pause and seek. Checks at
 * each step that order is kept, and that no offset is committed past a record that wasn't handled.
 */
final class SimulatedGroup {
  private static final int STEPS = 400;
  private static final int MAX_SETTLING_STEPS = 200_000;

  final Map<TopicPartition, SimulatedLog> logs = new LinkedHashMap<>();
  private final Map<TopicPartition, Set<Long>> handled = new HashMap<>();
  private final List<SimulatedMember> members = new ArrayList<>();
  private final Random random;
  private final HandlingRules rules;
  private final HandlerPolicy policy;
  private long nowMs = 1_000;

  SimulatedGroup(long seed) {
    random = new Random(seed);
    Order order = List.of(Order.values()).get(random.nextInt(3));
    boolean lists = random.nextBoolean();
    long handlers = lists || order == Order.KEY ? 1 + random.nextInt(8) : HandlingRules.UNLIMITED;
    rules =
        new HandlingRules(
            order,
            handlers,
            lists
                ? Optional.of(new Lists(1 + random.nextInt(20), random.nextInt(1_000)))
                : Optional.empty());
    policy =
        random.nextBoolean()
            ? HandlerPolicy.FOREVER
            : HandlerPolicy.of(
                random.nextBoolean() ? HandlerPolicy.End.SKIP : HandlerPolicy.End.DEAD_LETTER,
                Optional.of("dead"));
    for (int i = 0; i < 1 + random.nextInt(5); i++) {
      SimulatedLog log = new SimulatedLog("t", i);
      logs.put(log.partition, log);
      handled.put(log.partition, new HashSet<>());
    }
  }

  void run() {
    for (int i = 0; i < STEPS; i++) {
      nowMs += random.nextInt(100);
      step();
      members.forEach(member -> member.start(nowMs));
    }
    settle();
  }

  private void step() {
    switch (random.nextInt(14)) {
      case 0, 1, 2 -> produce();
      case 3 -> members.forEach(this::commit);
      case 4 -> rebalance(random.nextInt(3) == 0);
      case 5 -> {
        if (members.size() < 4) {
          members.add(new SimulatedMember(this, rules, policy));
        }
      }
      case 6 -> {
        if (random.nextInt(4) == 0 && !members.isEmpty()) {
          members.remove(random.nextInt(members.size())); // Killed: nobody hears of it again.
        }
      }
      case 7 -> members.forEach(member -> pauseOrResume(member.consumption));
      case 8 -> members.forEach(member -> member.pauseOrResumeOne(random));
      case 9 -> {
        if (random.nextInt(3) == 0) {
          members.forEach(this::seek);
        }
      }
      default -> members.forEach(member -> member.step(random, 0.2, nowMs));
    }
  }

  private void pauseOrResume(Consumption consumption) {
    if (random.nextInt(4) == 0) {
      consumption.pause();
    } else {
      consumption.resume();
    }
  }

  /** What lies before the new position counts as done; what lies behind it is due again. */
  private void seek(SimulatedMember member) {
    SimulatedLog log = List.copyOf(logs.values()).get(random.nextInt(logs.size()));
    if (member.partitions.contains(log.partition)) {
      long offset = random.nextLong(log.endOffset + 1);
      handled.put(log.partition, new HashSet<>(log.records.headMap(offset).keySet()));
      log.committedOffset = offset;
      member.consumption.onMoved(member.consumption.onMoving(Set.of(log.partition)));
      member.assign(log);
    }
  }

  private void produce() {
    for (SimulatedLog log : logs.values()) {
      for (int i = random.nextInt(10); i > 0; i--) {
        log.append(random.nextInt(4) == 0 ? null : "key" + random.nextInt(6));
      }
      log.skip(random.nextInt(3));
    }
    members.forEach(member -> member.partitions.forEach(member.consumption::onRecords));
  }

  private void commit(SimulatedMember member) {
    member
        .consumption
        .uncommitted()
        .forEach(
            (stay, offset) -> {
              SimulatedLog log = logs.get(stay.partition);
              assertTrue(offset >= log.committedOffset, () -> stay.partition + " goes back");
              log.records
                  .subMap(log.committedOffset, offset)
                  .keySet()
                  .forEach(
                      passed ->
                          assertTrue(
                              handled.get(stay.partition).contains(passed),
                              () -> offset + " is committed, but not handled: " + passed));
              log.committedOffset = offset;
              stay.onCommitted(offset);
            });
  }

  /**
   * @param lost the members learn it too late to commit
   */
  private void rebalance(boolean lost) {
    for (SimulatedLog log : logs.values()) {
      if (members.isEmpty() || random.nextInt(3) == 0) {
        continue;
      }
      Set<TopicPartition> moving = Set.of(log.partition);
      for (SimulatedMember member : members) {
        if (member.partitions.remove(log.partition)) {
          List<PartitionStay> stays = member.consumption.onMoving(moving);
          if (!lost) {
            for (int i = random.nextInt(60); i > 0 && member.consumption.isHandled(stays); i--) {
              member.step(random, 0.1, nowMs);
              member.start(nowMs);
            }
            commit(member);
          }
          member.consumption.onMoved(stays).forEach(member.consumption::resume);
        }
      }
      members.get(random.nextInt(members.size())).assign(log);
    }
  }

  /** Then handlers fail in their codec. */
  boolean isRegistryAway() {
    return nowMs % 10_000 < 6_000;
  }

  void onHandled(TopicPartition partition, long offset) {
    handled.get(partition).add(offset);
  }

  /** Without further faults, everything is handled and committed. */
  private void settle() {
    SimulatedMember last =
        members.isEmpty() ? new SimulatedMember(this, rules, policy) : members.get(0);
    last.consumption.resume();
    for (SimulatedLog log : logs.values()) {
      last.consumption.resume(log.partition);
      if (!last.partitions.contains(log.partition)) {
        last.assign(log);
      }
    }
    for (int i = 0; i < MAX_SETTLING_STEPS && !isSettled(); i++) {
      last.start(nowMs);
      if (last.isIdle()) {
        nowMs = Math.max(nowMs, last.consumption.nextMs().orElse(nowMs));
      }
      last.step(random, 0.01, nowMs);
      commit(last);
    }
    for (SimulatedLog log : logs.values()) {
      assertEquals(log.records.keySet(), handled.get(log.partition), "handled of " + log.partition);
      assertEquals(log.endOffset, log.committedOffset, "committed of " + log.partition);
    }
  }

  private boolean isSettled() {
    return logs.values().stream().allMatch(log -> log.committedOffset == log.endOffset);
  }
}
