package io.gofka.log.shard.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.log.message.FindOpenTransactions;
import io.gofka.log.message.MeasureLogs;
import io.gofka.log.message.MeasureLogs.Condition;
import io.gofka.log.message.MeasureLogs.LogMeasures;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A scrape visits at most 200 partitions of a shard before the loop serves its sockets again. */
class PartitionWalkBudgetTest {
  private static final TopicImage TOPIC = ShardFixture.topic("orders", 801);
  private static final int TURNS = 5;

  private final ShardFixture fixture = new ShardFixture(new MemoryDisk());
  private final List<LogMeasures> measures = new ArrayList<>();

  @BeforeEach
  void start() throws IOException {
    fixture.change(TOPIC, Map.of());
    fixture.start();
  }

  private void measure(MeasureLogs request) {
    fixture.shard().measure(request, measures::add);
  }

  /** Tasks that are merely queued count for the same turn: they run before sockets are read. */
  private int turnsUntilAnswered(List<?> answers) {
    int turns = 1;
    for (fixture.host().endTurn(); answers.isEmpty() && turns < 100; turns++) {
      fixture.host().advance(1);
    }
    return turns;
  }

  @Test
  void partitionsAreMeasuredInSlicesAndEachCountsOnce() {
    measure(MeasureLogs.WITH_PARTITIONS);
    assertEquals(TURNS, turnsUntilAnswered(measures));
    assertEquals(801, measures.get(0).replicas().led());
    assertEquals(801, measures.get(0).directories().get(0).partitions().get(Condition.SERVING));
  }

  @Test
  void openTransactionsAreSearchedInSlices() {
    List<FindOpenTransactions.Found> found = new ArrayList<>();
    ShardOpenTransactions.find(
        fixture.shard().table(), fixture.host(), new FindOpenTransactions(1), 1_000, found::add);
    assertEquals(TURNS, turnsUntilAnswered(found));
  }

  @Test
  void healthCheckVisitsNoPartition() {
    measure(MeasureLogs.WITHOUT_PARTITIONS);
    assertEquals(1, turnsUntilAnswered(measures));
    assertEquals(1, measures.get(0).directories().size());
    assertEquals(0, measures.get(0).replicas().led());
  }

  @Test
  void partitionThatIsDeletedBetweenTwoSlicesDoesNotCountAsOffline() {
    measure(MeasureLogs.WITH_PARTITIONS);
    fixture.delete(TOPIC.partition(0));
    turnsUntilAnswered(measures);
    assertEquals(0, measures.get(0).directories().get(0).partitions().get(Condition.OFFLINE));
  }
}
