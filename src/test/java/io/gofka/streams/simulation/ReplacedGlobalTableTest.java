package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import io.gofka.streams.Streams;
import io.gofka.streams.topology.Description;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A global table whose topic is made again while an instance runs. */
@ExtendWith(QuietLogs.class)
class ReplacedGlobalTableTest {
  private static final Topic<String, String> NAMES = Topic.ofStrings("names");
  private static final Topic<String, String> VISITS = Topic.ofStrings("visits");
  private static final Topic<String, String> GREETINGS = Topic.ofStrings("greetings");

  private final World world = new World(0, false, 10_000_000);
  private final SimulatedCluster cluster =
      new SimulatedCluster(world, new Faults(world), this::onCommitted);
  private final Instances instances = new Instances(cluster);
  private final List<String> greetings = new ArrayList<>();

  @Test
  void isReadFromItsBeginningEvenIfItIsLongerThanBefore() {
    List.of(NAMES, VISITS, GREETINGS).forEach(topic -> cluster.create(topic.name(), 1, Map.of()));
    append(NAMES.record("a", "old"));
    Streams app = Streams.named(Shop.NAME);
    app.stream(VISITS).leftJoin(app.globalTable(NAMES), id -> id, (id, name) -> name).to(GREETINGS);
    instances.add(0, false, 1, false).start(process -> Description.of(app).finish());
    Run.settle(world, instances::unrest);

    cluster.log(new TopicPartition(NAMES.name(), 0)).beginAnew();
    append(NAMES.record("a", "new"));
    append(NAMES.record("b", "other"));
    world.runUntil(world.nowMicros() + 5_000 * MILLIS);
    append(VISITS.record("visit", "a"));
    Run.settle(world, instances::unrest);

    assertEquals(List.of("new"), greetings);
  }

  private void append(NewRecord record) {
    EncodedRecord encoded =
        RecordToSend.of(record.partition(0))
            .encode(SimulatedCluster.timestampMs(world.nowMicros()));
    cluster.logOf(encoded).append(encoded, null);
  }

  private void onCommitted(StoredRecord record) {
    if (record.topic().equals(GREETINGS.name())) {
      greetings.add(Codec.string().decode(record.value()));
    }
  }
}
