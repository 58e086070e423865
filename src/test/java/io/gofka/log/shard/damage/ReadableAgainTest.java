package io.gofka.log.shard.damage;

import static io.gofka.protocol.record.EndTxnMarker.Type.ABORT;
import static io.gofka.protocol.record.EndTxnMarker.Type.COMMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.OffsetRange;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.InCi;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * All replicas lose the same sectors, and an operator gives them up. Each sector may become
 * readable again at any step, the follower may lag, and it may become the leader.
 */
class ReadableAgainTest {
  private static final int STEPS = 8;

  private RottingShards shards;
  private Random random;
  private final SortedMap<Long, EndTxnMarker.Type> outcomes = new TreeMap<>();
  private final List<List<Runnable>> returns = new ArrayList<>();
  private final List<OffsetRange> named = new ArrayList<>();

  private static IntStream seeds() {
    return IntStream.range(0, 100);
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @InCi
  void eachRecordKeepsItsOutcomeOnEachReplica(int seed) throws IOException {
    random = new Random(new Random(seed).nextLong());
    String segmentBytes = random.nextBoolean() ? "1000" : "100000";
    shards =
        new RottingShards(
            2, Map.of("min.insync.replicas", "1", "internal.segment.bytes", segmentBytes));
    loseSectors(writeTransactions());
    shards.connect();
    shards.scrub(1);
    List<OffsetRange> lost = name();
    nextStep();
    shards.giveUp(lost);
    if (random.nextBoolean()) {
      shards.isolate(2);
    }
    while (returns.size() > 2) {
      nextStep();
      shards.cluster.advance(returns.size() > 3 ? 1 : 5_000);
    }
    nextStep();
    if (random.nextBoolean() && shards.cluster.state(shards.id).isr().contains(2)) {
      shards.cluster.lead("t", 2, 3, 2, 1);
    }
    shards.connect();
    shards.cluster.advance(10_000);
    nextStep();

    giveUpWhatIsStillLost();

    for (int broker = 1; broker <= 2; broker++) {
      assertEquals(List.of(), shards.damage(broker));
      assertEquals(shards.log(1).logEndOffset(), shards.log(broker).logEndOffset());
      SortedMap<Long, EndTxnMarker.Type> found = outcomesAt(broker);
      var expected = new TreeMap<>(outcomes);
      expected.keySet().removeIf(it -> !found.containsKey(it) && isNamed(it));
      assertEquals(expected, found, "broker " + broker);
    }
  }

  /** Returns the offsets of the markers. */
  private List<Long> writeTransactions() {
    List<Long> markers = new ArrayList<>();
    int lagsFrom = random.nextInt(6);
    for (int i = 0; i < 3; i++) {
      EndTxnMarker.Type outcome = i == 1 ? ABORT : COMMIT;
      outcomes.put(shards.putInTransaction(7, "key"), outcome);
      shards.append(1 + random.nextInt(10));
      if (i == lagsFrom) {
        shards.isolate(2);
        shards.cluster.lead("t", 1, 2, 1);
        shards.cluster.advance(100);
      }
      shards.append(random.nextInt(10));
      markers.add(shards.end(7, outcome));
    }
    shards.append(3);
    shards.age();
    return markers;
  }

  private void loseSectors(List<Long> markers) {
    IntStream.range(0, STEPS).forEach(step -> returns.add(new ArrayList<>()));
    int transaction = random.nextInt(markers.size());
    long first = List.copyOf(outcomes.keySet()).get(transaction);
    boolean isUnreadable = random.nextBoolean();
    for (long offset : List.of(first + random.nextInt(2), markers.get(transaction))) {
      for (int broker = 1; broker <= 2; broker++) {
        if (offset < shards.log(broker).logEndOffset()) {
          Runnable returning = shards.loseForAWhile(broker, offset, isUnreadable);
          if (random.nextBoolean()) {
            returns.get(random.nextInt(STEPS)).add(returning);
          }
        }
      }
    }
  }

  private void nextStep() {
    returns.remove(0).forEach(Runnable::run);
  }

  private List<OffsetRange> name() {
    List<OffsetRange> lost = shards.giveUp(List.of()).ranges();
    named.addAll(lost);
    return lost;
  }

  private boolean isNamed(long offset) {
    return named.stream().anyMatch(range -> range.contains(offset));
  }

  /** Also acts as the controller, which takes an offline replica out of the ISR. */
  private void giveUpWhatIsStillLost() {
    for (int round = 0; round < 20; round++) {
      PartitionImage state = shards.cluster.state(shards.id);
      ShardPartition follower =
          shards.broker(3 - state.leader()).shard().table().partition(shards.id).orElseThrow();
      if (follower.state() == LogState.OFFLINE) {
        shards.cluster.lead("t", state.leader(), state.leaderEpoch() + 1, state.leader());
      }
      shards.scrub(1);
      shards.scrub(2);
      shards.giveUp(name());
      shards.cluster.advance(ShardRepairs.COPY_AGAIN_MS / 5);
      if (shards.damage(1).isEmpty() && shards.damage(2).isEmpty() && follower.isOpen()) {
        return;
      }
    }
  }

  /** A transactional record has the outcome of its producer's next marker. */
  private SortedMap<Long, EndTxnMarker.Type> outcomesAt(int broker) throws IOException {
    SortedMap<Long, EndTxnMarker.Type> found = new TreeMap<>();
    List<Long> open = new ArrayList<>();
    for (RecordBatch batch : shards.batches(broker)) {
      if (batch.isControl() && batch.recordsCount() > 0) {
        open.forEach(offset -> found.put(offset, EndTxnMarker.in(batch).orElseThrow().type()));
        open.clear();
      } else if (batch.isTransactional() && batch.recordsCount() > 0) {
        open.add(batch.baseOffset());
      }
    }
    assertTrue(open.isEmpty(), "broker " + broker + " has no marker for " + open);
    assertEquals(0, shards.log(broker).producers().openTransactions(), "broker " + broker);
    return found;
  }
}
