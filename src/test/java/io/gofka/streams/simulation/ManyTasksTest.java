package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import io.gofka.streams.topology.Description;
import io.gofka.support.InLongRuns;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An application that counts, with 500 tasks before a {@code keyBy} and 500 behind it. */
@InLongRuns
@ExtendWith(QuietLogs.class)
class ManyTasksTest {
  private static final int PARTITIONS = 500;
  private static final int KEYS = 1_000;
  private static final Topic<String, String> CLICKS = Topic.ofStrings("clicks");
  private static final Topic<String, Long> TOTALS =
      Topic.of("totals", Codec.string(), Codec.int64());

  private final World world = new World(0, false, 10_000_000);
  private final SimulatedCluster cluster =
      new SimulatedCluster(world, new Faults(world), this::onCommitted);
  private final Instances instances = new Instances(cluster);
  private final Map<String, Long> totals = new HashMap<>();
  private long clicksPerPage;

  @Test
  void thousandTasksComeToRestOnFiftyInstances() {
    cluster.create(CLICKS.name(), PARTITIONS, Map.of());
    cluster.create(TOTALS.name(), 1, Map.of());
    start(46);
    clickAndSettle();

    int generationId = cluster.group().generationId();
    instances.all().get(0).crash();
    start(5);
    clickAndSettle();

    assertEquals(50, instances.running().size());
    int rounds = cluster.group().generationId() - generationId;
    assertTrue(rounds <= 20, rounds + " rounds of the group");
    instances.closeAll();
  }

  private void start(int count) {
    Streams app = Streams.named(Shop.NAME);
    app.stream(CLICKS)
        .keyBy("by-page", page -> page, Codec.string())
        .aggregate("per-page", Aggregate.count())
        .to(TOTALS);
    for (int i = 0; i < count; i++) {
      instances.add(1, false, 2, true).start(process -> Description.of(app).finish());
    }
  }

  private void clickAndSettle() {
    clicksPerPage++;
    for (int i = 0; i < KEYS; i++) {
      EncodedRecord click =
          RecordToSend.of(CLICKS.record("user", "page-" + i).partition(i % PARTITIONS))
              .encode(SimulatedCluster.timestampMs(world.nowMicros()));
      world.after(10 * MILLIS * i, () -> cluster.logOf(click).append(click, null));
    }
    Run.settle(world, () -> uncounted().or(instances::unrest));
  }

  private Optional<String> uncounted() {
    int counted = Collections.frequency(totals.values(), clicksPerPage);
    return counted == KEYS ? Optional.empty() : Optional.of(counted + " pages are counted");
  }

  private void onCommitted(StoredRecord record) {
    if (record.topic().equals(TOTALS.name())) {
      totals.put(Codec.string().decode(record.key()), Codec.int64().decode(record.value()));
    }
  }
}
