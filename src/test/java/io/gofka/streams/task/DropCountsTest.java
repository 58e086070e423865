package io.gofka.streams.task;

import static io.gofka.streams.Aggregate.count;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.Windows;
import io.gofka.streams.Within;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.OperatorNames;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a task counts for each operator, and the grace that it finds. */
class DropCountsTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OTHER = Topic.ofStrings("other");
  private static final long NOW_MS = OwnedTask.WALL_CLOCK_MS;

  private final Streams app = Streams.named("app");

  private static Map<Integer, String> names(Streams app) {
    return OperatorNames.of(Description.of(app).topology().graph());
  }

  private static Map<String, Drops> drops(Streams app, OwnedTask task) {
    task.run();
    Map<String, Drops> named = new HashMap<>();
    task.task.drops().forEach((node, drops) -> named.put(names(app).get(node), drops));
    return named;
  }

  private static Map<String, Drops> drops(Streams app, String... records) {
    var task = new OwnedTask(app);
    task.fetch("in", records);
    return drops(app, task);
  }

  @Test
  void undoneStepLeavesNoCountAndTheOperatorThatFailedCountsTheRecord() {
    app.onFailure(FailurePolicy.skip().retries(0));
    var in = app.stream(IN).grace(ofMillis(0));
    in.sorted("sorted");
    in.map(value -> value).map(Integer::valueOf);

    assertEquals(
        Map.of(
            "sorted sorted", new Drops(1, 0, 0, NOW_MS, 10),
            "map after in #2", new Drops(0, 1, 0, NOW_MS, 0),
            "in", new Drops(0, 1, 0, NOW_MS, 0)),
        drops(app, "a=1@100", "a=bad@20", "a=2@90", "a=null@100"));
  }

  @Test
  void recordThatMissesSomeOrAllOfItsHoppingWindowsCountsOnce() {
    app.stream(IN)
        .grace(ofMillis(0))
        .aggregate("w", Windows.hopping(ofMillis(30), ofMillis(10)), count());

    assertEquals(Map.of(), drops(app, "a=x@109", "a=none@100"));
    assertEquals(1, drops(app, "a=x@109", "a=two@85").get("aggregate w").late());
    assertEquals(1, drops(app, "a=x@109", "a=all@5").get("aggregate w").late());
  }

  @Test
  void graceIsTheLeastWithWhichEachRecordComesAsIfInOrder() {
    Map<String, Consumer<KeyedStream<String, String>>> operators =
        Map.of(
            "aggregate tumbling",
            in -> in.aggregate("tumbling", Windows.tumbling(ofMillis(10)), count()),
            "aggregate hopping",
            in -> in.aggregate("hopping", Windows.hopping(ofMillis(25), ofMillis(10)), count()),
            "aggregate daily",
            in -> in.aggregate("daily", Windows.daily(ZoneOffset.ofTotalSeconds(-1)), count()),
            "aggregate sliding",
            in -> in.aggregate("sliding", Windows.sliding(ofMillis(10)), count()),
            "aggregate session",
            in -> in.aggregate("session", Windows.session(ofMillis(10)), count()),
            "sorted s",
            in -> in.sorted("s"),
            "join j",
            in -> in.join("j", in.filter(any -> false), Within.of(ofMillis(10)), String::concat));
    Map<String, Long> graces = new HashMap<>();
    operators.forEach(
        (name, operator) -> {
          Drops drops = withGrace(5, operator).get(name);
          assertEquals(2, drops.late(), name);
          assertEquals(Map.of(), withGrace(drops.enoughGraceMs(), operator), name);
          graces.put(name, drops.enoughGraceMs());
        });

    assertEquals(
        Map.of(
            "aggregate tumbling", 1_100L - 909,
            "aggregate hopping", 1_100L - 904,
            "aggregate daily", 1_100L - 999,
            "aggregate sliding", 1_100L - 902,
            "aggregate session", 1_100L - 902,
            "sorted s", 1_100L - 902,
            "join j", 1_100L - 902),
        graces);
  }

  private static Map<String, Drops> withGrace(
      long graceMs, Consumer<KeyedStream<String, String>> operator) {
    Streams version = Streams.named("app");
    operator.accept(version.stream(IN).grace(ofMillis(graceMs)));
    return drops(version, "a=x@1100", "a=x@902", "a=x@950");
  }

  @Test
  void senderFindsTheGraceForAWindowBehindItsRepartitionTopic() {
    app.onFailure(FailurePolicy.skip().retries(0)).stream(IN)
        .grace(ofMillis(5))
        .keyBy("by", value -> value.equals("none") ? null : value, Codec.string())
        .grace(ofMillis(20))
        .aggregate("w", Windows.tumbling(ofMillis(10)), count());

    assertEquals(Map.of(), drops(app, "a=x@104", "a=x@70"));
    assertEquals(
        Map.of(
            "aggregate w", new Drops(0, 0, 0, 0, 26),
            "keyBy by", new Drops(0, 1, 0, NOW_MS, 0)),
        drops(app, "a=x@105", "a=x@70", "a=none@1"));
  }

  @Test
  void graceDoesNotRelyOnTheSlowerInputOfAMerge() {
    app.stream(IN).merge(app.stream(OTHER)).grace(ofMillis(5)).sorted("s");
    var task = new OwnedTask(app);
    task.fetch("other", "b=x@50");
    task.fetch("in", "a=x@100", "a=x@40");

    assertEquals(Map.of("sorted s", new Drops(1, 0, 0, NOW_MS, 60)), drops(app, task));
  }

  @Test
  void operatorsKeepTheirNamesInAVersionWithOtherIdsAndSettings() {
    app.stream(IN).mapAsync(4, value -> null).aggregate("a", count(), ofMillis(10));
    Streams next = Streams.named("app");
    next.stream(OTHER).mapAsync(4, value -> null);
    next.stream(IN)
        .filter(any -> true)
        .mapAsync(8, value -> null)
        .aggregate("a", count(), ofMillis(20));

    assertEquals(
        List.of("in", "mapAsync after in", "aggregate a"), List.copyOf(names(app).values()));
    assertEquals(
        List.of(
            "other",
            "mapAsync after other",
            "in",
            "filter after in",
            "mapAsync after in",
            "aggregate a"),
        List.copyOf(names(next).values()));
  }
}
