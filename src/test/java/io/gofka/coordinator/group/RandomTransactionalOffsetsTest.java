package io.gofka.coordinator.group;

import static io.gofka.coordinator.group.CoordinatorDriver.SETTINGS;
import static io.gofka.coordinator.group.CoordinatorDriver.commitOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.OffsetRecord;
import io.gofka.coordinator.runtime.Effect.Append;
import io.gofka.coordinator.runtime.Effect.AppendInTransaction;
import io.gofka.coordinator.runtime.Effect.AppendMarker;
import io.gofka.coordinator.runtime.Effect.Write;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Random commits, transactions, deletions, refusals and changes of the coordinator. After each
 * step, the state in memory equals that of a coordinator that loads the log, compacted or not.
 */
class RandomTransactionalOffsetsTest {
  private static final int STEPS = 120;
  private static final int OPEN = -1;

  @Test
  void stateEqualsThatOfTheLogAndOfTheCompactedLog() {
    for (long seed : Seeds.of(1, 15, 3)) {
      Random random = new Random(seed);
      CoordinatorDriver world = new CoordinatorDriver();
      world.holdAppends();
      for (int step = 0; step < STEPS; step++) {
        act(world, random, step);
        String where = "seed " + seed + ", step " + step;
        Map<String, ?> state = world.core().offsetsSnapshot();
        List<Write<GroupRecord>> compacted = compact(world.writes(), random);
        assertEquals(state, world.load(world.writes()).machine().offsetsSnapshot(), where);
        assertEquals(state, world.load(compacted).machine().offsetsSnapshot(), where);
        if (random.nextInt(30) == 0) {
          world.writes().clear();
          world.writes().addAll(compacted);
          world.failOver();
        }
      }
    }
  }

  private static void act(CoordinatorDriver world, Random random, long offset) {
    TestProducer producer = new TestProducer(random.nextInt(3), 0);
    String topic = "t" + random.nextInt(3);
    switch (random.nextInt(16)) {
      case 0, 1 -> world.commit(commitOf(topic, offset, -1, ""));
      case 2, 3, 4, 5 -> world.commit(producer.sends(topic, offset));
      case 6, 7 -> world.commit(producer.sends(topic, offset, Mode.VERIFY));
      case 8, 9, 10 -> world.endTransaction(producer.commits());
      case 11 -> world.endTransaction(producer.aborts());
      case 12 -> world.deleteOffsets(topic);
      case 13 -> world.topicDeleted(topic, new UUID(1, 1));
      case 14 -> world.deleteGroup();
      default -> world.standStill(SETTINGS.offsetsRetentionMs() / 2);
    }
    if (!world.questions().isEmpty() && random.nextBoolean()) {
      world.answerQuestion(random.nextInt(world.questions().size()), ErrorCode.NONE);
    }
    while (world.numInFlight() > 0 && random.nextInt(3) > 0) {
      if (random.nextInt(10) == 0) {
        world.refuseAppend(ErrorCode.COORDINATOR_NOT_AVAILABLE);
      } else {
        world.commitAppend();
      }
    }
  }

  /**
   * Compacts up to a random write that is not beyond the last stable offset: only the last record
   * of each key stays, of those that are not aborted. Tombstones may go as well.
   */
  private static List<Write<GroupRecord>> compact(List<Write<GroupRecord>> log, Random random) {
    int stable = 0;
    while (stable < log.size()
        && !(log.get(stable) instanceof AppendInTransaction && markerOf(log, stable) == OPEN)) {
      stable++;
    }
    int end = random.nextBoolean() ? stable : random.nextInt(stable + 1);
    boolean tombstonesGo = random.nextBoolean();
    Set<TopicPartition> seen = new HashSet<>();
    Predicate<GroupRecord> stays =
        record ->
            record instanceof OffsetRecord offset
                && seen.add(offset.partition())
                && (offset.value().isPresent() || !tombstonesGo);
    List<Write<GroupRecord>> compacted = new ArrayList<>(log.subList(end, log.size()));
    for (int at = end - 1; at >= 0; at--) {
      if (log.get(at) instanceof Append<GroupRecord> write) {
        compacted.add(0, new Append<>(at, write.records().stream().filter(stays).toList(), false));
      } else if (log.get(at) instanceof AppendInTransaction<GroupRecord> write) {
        var marker = (AppendMarker<GroupRecord>) log.get(markerOf(log, at));
        if (marker.marker().type() == EndTxnMarker.Type.COMMIT) {
          List<GroupRecord> records = write.records().stream().filter(stays).toList();
          compacted.add(0, new AppendInTransaction<>(at, write.producer(), records));
        }
      } else {
        compacted.add(0, log.get(at));
      }
    }
    return compacted;
  }

  /** The index of the marker that ends the transaction of this write, or {@link #OPEN}. */
  private static int markerOf(List<Write<GroupRecord>> log, int index) {
    long producerId = ((AppendInTransaction<GroupRecord>) log.get(index)).producer().producerId();
    for (int at = index; at < log.size(); at++) {
      if (log.get(at) instanceof AppendMarker<GroupRecord> write
          && write.marker().producerId() == producerId) {
        return at;
      }
    }
    return OPEN;
  }
}
