package io.gofka.client.consume.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.consume.order.CycleEffect.Abort;
import io.gofka.client.consume.order.CycleEffect.Begin;
import io.gofka.client.consume.order.CycleEffect.Commit;
import io.gofka.client.consume.order.CycleEffect.Dispatch;
import io.gofka.client.consume.order.CycleEffect.Rewind;
import io.gofka.client.consume.order.CycleEffect.Settled;
import io.gofka.client.consume.order.HandlerTask.Kind;
import io.gofka.client.consume.order.HandlingRules.Lists;
import io.gofka.client.consume.order.HandlingRules.Order;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * {@link TransactionCycle} with handlers that fail before and after they send, transactions that
 * fail, seeks, pauses, and partitions that move away and come back.
 */
class TransactionCycleSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 150, 10);

  @Test
  void committedOutputsAreExactlyThoseOfTheRecordsBelowTheCommittedOffsets() {
    SEEDS.forEach(seed -> new World(seed).run());
  }

  private record Event(long atMs, long number, Runnable action) {}

  private record Output(StoredRecord of, boolean isDeadLetter) {}

  private static final class Transaction {
    final List<Output> outputs = new ArrayList<>();
    boolean isOver;
  }

  private static final class World {
    private static final int FAULTS_END_MS = 5_000;
    private static final int OUTAGE_FROM_MS = 3_000;
    private static final int END_MS = 600_000;
    private static final int MAX_OPEN_MS = 2_000;

    private final Random random;
    private final PriorityQueue<Event> events =
        new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::number));
    private final Map<TopicPartition, SimulatedLog> logs = new LinkedHashMap<>();
    private final SimulatedSource source = new SimulatedSource(logs);
    private final Set<StoredRecord> bad = new HashSet<>();
    private final Map<StoredRecord, Integer> failuresLeft = new HashMap<>();
    private final List<Output> committed = new ArrayList<>();
    private final List<StoredRecord> belowCommitted = new ArrayList<>();

    /** Where the next commit begins: at the last one, or where a seek has gone. */
    private final Map<TopicPartition, Long> firstUncommitted = new HashMap<>();

    private final FailurePolicy policy;
    private final int policyKind;
    private final Consumption consumption;
    private final TransactionCycle cycle;
    private Transaction transaction;
    private long nowMs;
    private long eventCount;
    private long timerMs = Long.MAX_VALUE;

    World(long seed) {
      random = new Random(seed);
      random.nextLong(); // The first number hardly depends on a small seed.
      policyKind = random.nextInt(3);
      policy =
          List.of(
                  HandlerPolicy.FOREVER,
                  FailurePolicy.skip().retries(2),
                  FailurePolicy.deadLetter("dead").retries(2))
              .get(policyKind);
      Optional<Lists> lists =
          random.nextBoolean()
              ? Optional.of(new Lists(1 + random.nextInt(8), random.nextInt(300)))
              : Optional.empty();
      HandlingRules rules =
          random.nextBoolean()
              ? new HandlingRules(Order.KEY, 1 + random.nextInt(6), lists)
              : new HandlingRules(
                  Order.PARTITION, lists.isPresent() ? 1 : HandlingRules.UNLIMITED, lists);
      consumption = new Consumption(rules.inTransactions(), HandlerPolicy.of(policy), source);
      cycle = new TransactionCycle(consumption, MAX_OPEN_MS);
      for (int partition = 0; partition < 3; partition++) {
        fill(new SimulatedLog("orders", partition));
      }
    }

    private void fill(SimulatedLog log) {
      logs.put(log.partition, log);
      for (int i = 0; i < 40; i++) {
        log.append(random.nextInt(10) == 0 ? null : "key " + random.nextInt(5));
        StoredRecord record = log.records.lastEntry().getValue();
        log.skip(random.nextInt(8) == 0 ? 2 : 0);
        if (random.nextInt(30) == 0) {
          // Without a policy, it succeeds in the end; others fail less often than they are tried.
          failuresLeft.put(record, policyKind == 0 ? 5 : Integer.MAX_VALUE);
          if (policyKind != 0) {
            bad.add(record);
          }
        } else if (random.nextInt(30) == 0) {
          failuresLeft.put(record, 1);
        }
      }
    }

    private void after(long ms, Runnable action) {
      events.add(new Event(nowMs + ms, eventCount++, action));
    }

    private boolean fault(int oneIn) {
      return nowMs < FAULTS_END_MS && random.nextInt(oneIn) == 0;
    }

    void run() {
      logs.keySet().forEach(this::assign);
      after(0, this::tick);
      while (logs.values().stream().anyMatch(log -> log.committedOffset < log.endOffset)) {
        Event next = events.remove();
        nowMs = next.atMs;
        assertTrue(nowMs < END_MS, "all records are committed in the end");
        next.action.run();
        work();
      }
    }

    private void assign(TopicPartition partition) {
      beginAnew(consumption.onAssigned(partition), logs.get(partition).committedOffset);
    }

    private void beginAnew(PartitionStay stay, long offset) {
      firstUncommitted.put(stay.partition, offset);
      begin(stay, offset);
    }

    /** Forward or back, to an offset that is found a moment later. */
    private void seek(TopicPartition partition) {
      if (consumption.stay(partition).isPresent()) {
        consumption.onMoved(consumption.onMoving(Set.of(partition)));
        PartitionStay stay = consumption.onAssigned(partition);
        after(0, this::dispatch);
        after(
            random.nextInt(40),
            () -> {
              if (consumption.isCurrent(stay)) {
                beginAnew(stay, random.nextLong(logs.get(partition).endOffset + 1));
              }
            });
      }
    }

    private void begin(PartitionStay stay, long offset) {
      source.seek(stay.partition, offset);
      consumption.begin(stay);
      consumption.onRecords(stay.partition);
      after(0, this::dispatch);
    }

    private void tick() {
      if (cycle.isBetweenTransactions()) {
        cycle.requestCommit();
      }
      if (fault(4)) {
        move(new TopicPartition("orders", random.nextInt(3)));
      } else if (fault(10)) {
        consumption.pause();
        after(random.nextInt(500), this::resume);
      } else if (fault(3)) {
        TopicPartition partition = new TopicPartition("orders", random.nextInt(3));
        consumption.pause(partition);
        after(0, this::dispatch);
        after(random.nextInt(900), () -> resume(partition));
      }
      if (fault(3)) {
        after(random.nextInt(300), () -> seek(new TopicPartition("orders", random.nextInt(3))));
      }
      after(300, this::tick);
    }

    private void resume(TopicPartition partition) {
      consumption.resume(partition);
      dispatch();
    }

    private void resume() {
      consumption.resume();
      dispatch();
    }

    /** It is lost at once or after a while, and comes back. */
    private void move(TopicPartition partition) {
      if (consumption.stay(partition).isPresent()) {
        List<PartitionStay> stays = consumption.onMoving(Set.of(partition));
        after(0, this::dispatch);
        after(
            random.nextBoolean() ? 0 : random.nextInt(300),
            () -> {
              consumption.onMoved(stays);
              after(0, this::dispatch);
              after(20 + random.nextInt(100), () -> assign(partition));
            });
      }
    }

    private void work() {
      for (CycleEffect effect : cycle.next(nowMs)) {
        Transaction own = transaction;
        switch (effect) {
          case Begin _ -> {
            transaction = new Transaction();
            after(random.nextInt(5), cycle::onBegun);
          }
          case Dispatch _ -> after(0, this::dispatch);
          case Commit commit -> after(random.nextInt(10), () -> commit(own, commit.offsets()));
          case Abort _ -> {
            own.isOver = true;
            after(random.nextInt(10), () -> cycle.onAborted(nowMs));
          }
          case Rewind rewind -> rewind.offsets().forEach(this::begin);
          case Settled _ -> {}
        }
      }
      wakeAt(Math.min(cycle.nextMs(), consumption.nextMs().orElse(Long.MAX_VALUE)));
    }

    private void wakeAt(long dueMs) {
      if (dueMs < timerMs) {
        timerMs = dueMs;
        after(
            dueMs <= nowMs ? 1 : dueMs - nowMs,
            () -> {
              if (timerMs == dueMs) {
                timerMs = Long.MAX_VALUE;
                dispatch();
              }
            });
      }
    }

    private void dispatch() {
      List<HandlerTask> tasks = consumption.start(nowMs);
      Transaction own = transaction;
      tasks.forEach(task -> after(0, () -> call(own, task, 0)));
      cycle.onStarted(tasks, nowMs);
    }

    private void call(Transaction own, HandlerTask task, int done) {
      if (done == task.records.size() || task.isInterrupted()) {
        consumption.onOver(task, done, nowMs);
        dispatch();
      } else {
        after(fault(300) ? 2 * MAX_OPEN_MS : random.nextInt(30), () -> endCall(own, task, done));
      }
    }

    private void endCall(Transaction own, HandlerTask task, int done) {
      List<PendingRecord> records =
          task.kind == Kind.LIST ? task.records : List.of(task.records.get(done));
      boolean isDeadLetter = task.kind == Kind.DEAD_LETTER;
      if (own.isOver || fault(100)) {
        consumption.onOver(task, done, nowMs);
        if (own == transaction) {
          cycle.onSendsFailed("the cluster is unavailable");
        }
        dispatch();
        return;
      }
      Optional<Throwable> failure = failure(task, records);
      boolean fails = failure.isPresent();
      boolean sends = !fails || isDeadLetter || random.nextBoolean();
      if (sends) {
        records.forEach(record -> own.outputs.add(new Output(record.stored(), isDeadLetter)));
      }
      if (fails) {
        NextStep next = consumption.onFailed(task, done, failure.get(), nowMs).next();
        cycle.onFailed(task, done, next, sends, nowMs);
        dispatch();
      } else {
        call(own, task, done + records.size());
      }
    }

    /** Most dead letters are too large at first, and the codec has an outage. */
    private Optional<Throwable> failure(HandlerTask task, List<PendingRecord> records) {
      if (task.kind == Kind.DEAD_LETTER) {
        Throwable refused = new GofkaException.Refused("too large", "MESSAGE_TOO_LARGE");
        return task.tooLargeLetters() < records.get(0).offset % 3
            ? Optional.of(new IllegalStateException(refused))
            : Optional.empty();
      }
      if (nowMs >= OUTAGE_FROM_MS && nowMs < FAULTS_END_MS) {
        return Optional.of(GofkaException.Unavailable.inCodec("the registry is away", null));
      }
      return records.stream().anyMatch(this::failsNow)
          ? Optional.of(new IllegalStateException())
          : Optional.empty();
    }

    private boolean failsNow(PendingRecord record) {
      return failuresLeft.merge(record.stored(), -1, Integer::sum) >= 0;
    }

    private void commit(Transaction own, Map<PartitionStay, Long> offsets) {
      own.isOver = true;
      if (!cycle.isIntact() || fault(10)) {
        cycle.onAborted(nowMs);
        return;
      }
      committed.addAll(own.outputs);
      offsets.forEach(
          (stay, offset) -> {
            SimulatedLog log = logs.get(stay.partition);
            log.committedOffset = offset;
            long first = firstUncommitted.put(stay.partition, offset);
            belowCommitted.addAll(log.records.subMap(first, offset).values());
          });
      logs.values().forEach(this::check);
      cycle.onCommitted();
    }

    private void check(SimulatedLog log) {
      List<Output> expected =
          belowCommitted.stream()
              .filter(record -> record.partition() == log.partition.partition())
              .filter(record -> policyKind != 1 || !bad.contains(record))
              .map(record -> new Output(record, bad.contains(record)))
              .toList();
      List<Output> outputs =
          committed.stream()
              .filter(output -> output.of.partition() == log.partition.partition())
              .toList();
      assertEquals(byKey(expected), byKey(outputs));
    }

    /** Records with the same key keep their order; those without one need not. */
    private static Map<String, List<String>> byKey(List<Output> outputs) {
      Map<String, List<String>> keys = new HashMap<>();
      for (Output output : outputs) {
        byte[] key = output.of.key();
        keys.computeIfAbsent(
                key == null ? "at " + output.of.offset() : "key " + key[key.length - 1],
                first -> new ArrayList<>())
            .add((output.isDeadLetter ? "dead letter " : "") + output.of.offset());
      }
      return keys;
    }
  }
}
