package io.gofka.streams.simulation;

import static io.gofka.streams.Aggregate.count;
import static io.gofka.streams.simulation.Scene.OUT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.simulation.QuietLogs;
import io.gofka.streams.Streams;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An instance stops where it can't tell whether its results are right. */
@ExtendWith(QuietLogs.class)
class UncertainResultsTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> ROWS = Topic.ofStrings("rows");
  private static final Topic<String, String> STATUS = Topic.ofStrings(Shop.NAME + ".streams");

  private final Scene scene = new Scene(0, 3, IN, ROWS);

  private void start(Streams app) {
    scene.start(app);
    scene.pass(30);
  }

  private void send(Topic<String, String> topic, String value, int shift) {
    scene.send(topic.record("k", value).partition((Deployment.partitionOf("k", 3) + shift) % 3));
  }

  @Test
  void keyInTwoPartitionsStopsAnAggregateWhereOnlyAFurtherCallCouldTell() {
    List<String> calls = new ArrayList<>();
    Streams app = Streams.named(Shop.NAME);
    app.stream(IN)
        .mapAsync(
            1,
            value -> {
              calls.add(value);
              return Uni.createFrom().item(value.equals("noise") ? null : value);
            })
        .aggregate("n", count());
    start(app);
    send(IN, "real", 2); // An instance compares keys once it has seen a foreign key.
    send(IN, "noise", 1);
    send(IN, "real", 2);
    scene.pass(30);

    assertEquals(List.of("real", "noise", "real"), calls);
    scene.assertAllStop("GOFKA_STREAMS_TRUST_PARTITIONING=in ");
  }

  /** Unless it is mended, two of its three tasks have no state for the records that wait. */
  private static Streams joiningThreeBranches(boolean isMended) {
    Streams app = Streams.named(Shop.NAME).partitions("few", 1);
    var in = app.stream(IN);
    var few = in.filter("few"::equals).repartition("few");
    var many = in.filter("many"::equals).repartition("many");
    var rest = in.filter("rest"::equals);
    (isMended ? rest.repartition("rest") : rest)
        .merge(few)
        .merge(many)
        .repartition("by")
        .join(app.table(ROWS), String::concat)
        .to(OUT);
    return app;
  }

  @Test
  void joinThatCanNotWaitIsRefusedBeforeATopicIsCreatedAndRunsOnceItIsMended() {
    start(joiningThreeBranches(false));
    scene.assertAllStop("A join would see rows of another time");
    assertEquals(Map.of(), scene.cluster.shapes(List.of(STATUS.name())));
    scene.closeAll();

    start(joiningThreeBranches(true));
    send(ROWS, "!", 0);
    List.of("few", "many", "rest").forEach(value -> send(IN, value, 0));
    scene.pass(10);
    assertEquals(List.of("few!", "many!", "rest!"), scene.output);
  }

  @Test
  void recordThatKeepsRelease050StrictPrecedesTheFirstVersion() {
    Streams app = Streams.named(Shop.NAME);
    app.stream(IN).to(OUT);
    start(app);

    var records = scene.log(STATUS, 0).history(0, 3);
    assertEquals(
        List.of("id", "strictness", "version"),
        records.stream().map(each -> Codec.string().decode(each.key()).split("/")[0]).toList());
    assertEquals("{\"format\":1}", Codec.string().decode(records.get(1).value()));
  }
}
