package io.gofka.client.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.send.Effect.Failed;
import io.gofka.client.send.Effect.LookUp;
import io.gofka.client.send.Effect.Send;
import io.gofka.client.send.Effect.Stored;
import io.gofka.client.send.SimulatedPartition.Appended;
import io.gofka.client.send.SimulatedPartition.Arrived;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.ProduceResponse.BatchIndexAndErrorMessage;
import io.gofka.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.gofka.protocol.record.compression.Compression;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A producer and the leaders of three partitions in virtual time, with faults from a seed: answers
 * are late or lost, connections break and what was on them arrives later, leaders change and lose
 * what wasn't committed, silent producers are forgotten, batches and records are refused, and the
 * limit on a batch's size changes.
 */
final class SendSimulation {
  private static final String TOPIC = "orders";
  private static final int NODES = 3;
  private static final int PARTITIONS = 3;
  private static final int MAX_BATCH_RECORDS = 12;
  private static final int DELIVERY_MS = 4_000;
  private static final int FAULTY_MS = 20_000;
  private static final int SILENCE_MS = 100_000;
  private static final int ROUNDS = 3;
  private static final int LIMIT_MS = 10_000_000;
  private static final long FORGOTTEN = -1;

  private record Event(long timeMs, long number, Runnable action) {}

  /** One connection to a node: keeps the order of requests, and that of answers. */
  private static final class Connection {
    final List<Send> unanswered = new ArrayList<>();
    long arrivesMs;
    long answersMs;
    long cutMs = Long.MAX_VALUE;
  }

  private final SplittableRandom random;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::timeMs).thenComparingLong(Event::number));
  private final ProducerCore core;
  private final List<SimulatedPartition> partitions;
  private final Map<Integer, Connection> connections = new HashMap<>();
  private final Map<Integer, Long> storedAt = new HashMap<>();
  private final Map<Integer, Throwable> failed = new HashMap<>();
  private final Set<Integer> poisonous = new HashSet<>();
  private long nowMs;
  private long eventCount;
  private int recordCount;
  private int maxBatchRecords = MAX_BATCH_RECORDS;
  private boolean faulty = true;
  private long wakeMs = Long.MAX_VALUE;
  private long lastProducerId = 100;

  SendSimulation(long seed, int batchBytes) {
    random = new SplittableRandom(seed); // Random begins alike for all small seeds.
    boolean old = random.nextBoolean();
    partitions = IntStream.range(0, PARTITIONS).mapToObj(i -> new SimulatedPartition(old)).toList();
    SendSettings settings =
        new SendSettings(
                random.nextInt(10), batchBytes, 20_000, 10_000, DELIVERY_MS, Compression.NONE)
            .withMergedBatches();
    core = new ProducerCore(settings, 5, RetryBackoff.UNSET, random);
  }

  /** Runs to the end, and checks it. */
  void run() {
    for (int round = 0; round < ROUNDS; round++) {
      long begunMs = nowMs;
      faulty = true;
      for (int i = 0; i < 150; i++) {
        at(begunMs + random.nextInt(FAULTY_MS), this::produce);
      }
      for (int i = 0; i < random.nextInt(30); i++) {
        at(begunMs + random.nextInt(FAULTY_MS), this::disturb);
      }
      at(begunMs + FAULTY_MS, () -> faulty = false);
      runUntilAnswered();
      nowMs += SILENCE_MS;
      // Only between the rounds: no producer can prevent a duplicate if a broker forgets it while a
      // batch is repeated.
      if (random.nextBoolean()) {
        partitions.forEach(SimulatedPartition::forgetProducers);
      }
    }
    check();
  }

  private void at(long timeMs, Runnable action) {
    events.add(new Event(timeMs, eventCount++, action));
  }

  private void runUntilAnswered() {
    while (!events.isEmpty()) {
      Event next = events.remove();
      nowMs = Math.max(nowMs, next.timeMs);
      assertTrue(nowMs < LIMIT_MS, "it comes to an end");
      next.action.run();
      work();
    }
    assertTrue(core.isEmpty(), "all records are answered");
  }

  private void work() {
    for (List<Effect> effects = core.next(nowMs); !effects.isEmpty(); effects = core.next(nowMs)) {
      effects.forEach(this::perform);
    }
    long nextMs = core.nextMs();
    assertTrue(nextMs > nowMs, "it doesn't want to be called without an end");
    if (nextMs < wakeMs) {
      wakeMs = nextMs;
      at(nextMs, () -> wakeMs = Long.MAX_VALUE);
    }
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Send send -> send(send);
      case Stored stored -> {
        List<QueuedRecord> records = stored.batch().records();
        for (int i = 0; i < records.size(); i++) {
          checkUnanswered(records.get(i));
          storedAt.put(
              ((TestRecord) records.get(i)).id,
              stored.baseOffset() < 0 ? FORGOTTEN : stored.baseOffset() + i);
        }
      }
      case Failed given -> {
        for (QueuedRecord record : given.records()) {
          checkUnanswered(record);
          failed.put(((TestRecord) record).id, given.cause());
        }
      }
      case LookUp _ -> {
        TopicLayout layout = layout(); // As it is now, though it arrives later.
        at(nowMs + delay(), () -> core.onLayout(layout, nowMs));
      }
      case Effect.AskProducerId _, Effect.AddPartitions _ ->
          at(nowMs + delay(), () -> core.onProducerId(++lastProducerId));
    }
  }

  private void checkUnanswered(QueuedRecord record) {
    int id = ((TestRecord) record).id;
    assertFalse(storedAt.containsKey(id) || failed.containsKey(id), "a record has two answers");
  }

  private TopicLayout layout() {
    List<PartitionLayout> described = new ArrayList<>();
    for (int i = 0; i < PARTITIONS; i++) {
      SimulatedPartition partition = partitions.get(i);
      int leader = chance(10) ? -1 : partition.leader;
      described.add(
          new PartitionLayout(
              new TopicPartition(TOPIC, i), leader, partition.epoch, List.of(), List.of()));
    }
    return new TopicLayout(TOPIC, new UUID(1, 1), false, described);
  }

  private boolean chance(int percent) {
    return faulty && random.nextInt(100) < percent;
  }

  /** Mostly short. */
  private int delay() {
    return chance(5) ? random.nextInt(3_000) : 1 + random.nextInt(5);
  }

  // ---- Workload and faults

  private void produce() {
    for (int i = random.nextInt(40); i > 0; i--) {
      int id = recordCount++;
      if (chance(1)) {
        poisonous.add(id);
      }
      int partition = random.nextInt(PARTITIONS + 1) - 1;
      core.add(new TestRecord(id, TOPIC, partition, 50 + random.nextInt(500)), nowMs);
    }
  }

  private void disturb() {
    maxBatchRecords = 1 + random.nextInt(MAX_BATCH_RECORDS);
    int node = 1 + random.nextInt(NODES);
    switch (random.nextInt(5)) {
      case 0, 1 -> partitions.get(random.nextInt(PARTITIONS)).elect(node, random);
      case 2, 3 -> breakConnection(node, nowMs + random.nextInt(3_000));
      default -> restart(node);
    }
  }

  /** Shut down in order, and back at once: it has stored what it has, but not answered it. */
  private void restart(int node) {
    partitions.stream().filter(each -> each.leader == node).forEach(SimulatedPartition::restart);
    breakConnection(node, nowMs);
  }

  /**
   * What is on its way may still arrive, even after requests on the next connection.
   *
   * @param cutMs when nothing arrives any more
   */
  private void breakConnection(int node, long cutMs) {
    Connection broken = connections.remove(node);
    if (broken == null) {
      return;
    }
    broken.cutMs = cutMs;
    var cause = new ClientException(Kind.DISCONNECTED, "broken");
    for (Send send : broken.unanswered) {
      core.onRequestDone(node, 0, nowMs);
      send.batches().forEach(batch -> core.onNoAnswer(batch, cause, nowMs));
    }
  }

  // ---- Brokers

  private void send(Send send) {
    Connection connection = connections.computeIfAbsent(send.nodeId(), id -> new Connection());
    assertTrue(connection.unanswered.size() < 5, "too many requests are in flight");
    connection.unanswered.add(send);
    connection.arrivesMs = Math.max(connection.arrivesMs, nowMs + delay());
    List<Arrived> batches = send.batches().stream().map(Arrived::of).toList();
    at(connection.arrivesMs, () -> arrive(connection, send, batches));
  }

  private void arrive(Connection connection, Send send, List<Arrived> batches) {
    if (nowMs >= connection.cutMs) {
      return;
    }
    connection.answersMs = Math.max(connection.answersMs, nowMs + delay());
    List<Runnable> answers = new ArrayList<>();
    for (int i = 0; i < batches.size(); i++) {
      Batch batch = send.batches().get(i);
      SimulatedPartition partition = partitions.get(batch.queue().partition().partition());
      Supplier<PartitionProduceResponse> answer = process(send.nodeId(), partition, batches.get(i));
      answers.add(() -> core.onAnswer(batch, answer.get(), nowMs));
    }
    at(
        connection.answersMs,
        () -> {
          if (connection.cutMs == Long.MAX_VALUE) {
            connection.unanswered.remove(send);
            core.onRequestDone(send.nodeId(), 0, nowMs);
            answers.forEach(Runnable::run);
          }
        });
  }

  /** Takes or refuses it now; the answer is made when it is due. */
  private Supplier<PartitionProduceResponse> process(
      int node, SimulatedPartition partition, Arrived arrived) {
    ErrorCode refusal = refusal(node, partition, arrived);
    Appended appended =
        refusal == ErrorCode.NONE ? partition.append(arrived) : new Appended(refusal, -1);
    if (appended.error() != ErrorCode.NONE) {
      return () -> refused(appended.error(), arrived);
    }
    int epoch = partition.epoch;
    boolean late = chance(3);
    return () -> {
      if (partition.epoch != epoch) {
        return refused(ErrorCode.NOT_LEADER_OR_FOLLOWER, arrived);
      }
      if (late) {
        return refused(ErrorCode.REQUEST_TIMED_OUT, arrived);
      }
      partition.commit(appended.index());
      return new PartitionProduceResponse()
          .baseOffset(partition.offset(appended.index()))
          .logAppendTimeMs(-1);
    };
  }

  private ErrorCode refusal(int node, SimulatedPartition partition, Arrived arrived) {
    if (partition.leader != node) {
      return ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }
    if (arrived.ids().size() > maxBatchRecords) {
      return ErrorCode.MESSAGE_TOO_LARGE;
    }
    if (arrived.ids().stream().anyMatch(poisonous::contains)) {
      return ErrorCode.INVALID_RECORD;
    }
    return chance(5) ? ErrorCode.NOT_ENOUGH_REPLICAS : ErrorCode.NONE;
  }

  private PartitionProduceResponse refused(ErrorCode error, Arrived arrived) {
    var refused = new PartitionProduceResponse().errorCode(error.code()).baseOffset(-1);
    if (error == ErrorCode.INVALID_RECORD) {
      for (int i = 0; i < arrived.ids().size(); i++) {
        if (poisonous.contains(arrived.ids().get(i))) {
          refused.recordErrors().add(new BatchIndexAndErrorMessage().batchIndex(i));
        }
      }
    }
    return refused;
  }

  // ---- What must hold

  private void check() {
    assertEquals(recordCount, storedAt.size() + failed.size());
    Map<Integer, Integer> places = new HashMap<>();
    for (SimulatedPartition partition : partitions) {
      List<Integer> ids = partition.ids();
      for (int i = 0; i < ids.size(); i++) {
        int id = ids.get(i);
        assertNull(places.put(id, i), () -> "record " + id + " is there twice");
        assertTrue(i == 0 || ids.get(i - 1) < ids.get(i), "records changed their order");
      }
    }
    storedAt.forEach(
        (id, offset) -> {
          assertTrue(places.containsKey(id), "a record is lost");
          assertTrue(offset == FORGOTTEN || offset == places.get(id).longValue(), "offset");
        });
    failed.forEach(
        (id, cause) -> {
          boolean unknown =
              cause instanceof GofkaException.Unavailable late && late.outcomeUnknown();
          assertTrue(unknown || !places.containsKey(id), () -> id + " is there: " + cause);
        });
  }
}
