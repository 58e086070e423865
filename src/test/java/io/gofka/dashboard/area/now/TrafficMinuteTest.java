package io.gofka.dashboard.area.now;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Role;
import io.gofka.dashboard.cluster.TestCluster;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TrafficMinuteTest {
  private final TestCluster cluster = new TestCluster();
  private final TrafficMinute minute = new TrafficMinute();

  private void broker(int id, double in, double out, double p99) {
    cluster.node(
        "gofka-" + id,
        id,
        Set.of(Role.BROKER),
        new JsonObject()
            .put("traffic", new JsonObject().put("in", in).put("out", out).put("produceP99", p99)));
  }

  @Test
  void addsTheBrokersAndNamesTheSlowest() {
    broker(1, 100, 20, 1.25);
    broker(2, 50, 30.4, 4.04);
    assertEquals(
        new JsonObject()
            .put("in", 150L)
            .put("out", 50L)
            .put("p99", 4.0)
            .put("seconds", new JsonObject().put("70", new JsonArray().add(150L).add(50L)))
            .put("steps", new JsonObject().put("14", new JsonArray().add(150L).add(50L))),
        minute.add(cluster.nodes.values(), 70_500));
  }

  @Test
  void forgetsWhatIsOlderThanAMinute() {
    broker(1, 100, 20, 1);
    for (long second = 0; second < 100; second++) {
      minute.add(cluster.nodes.values(), second * 1_000);
    }
    JsonObject seconds = minute.add(cluster.nodes.values(), 99_900).getJsonObject("seconds");
    assertEquals(TrafficMinute.SECONDS, seconds.size());
    assertEquals("40", seconds.fieldNames().iterator().next());
  }

  private void noted(int id, String steps) {
    JsonObject report =
        new JsonObject().put("trafficSteps", new JsonObject(steps.replace('\'', '"')));
    cluster.node("gofka-" + id, id, Set.of(Role.BROKER), report);
  }

  private String steps(long nowMs) {
    return minute
        .add(cluster.nodes.values(), nowMs)
        .getJsonObject("steps")
        .encode()
        .replace('"', '\'');
  }

  @Test
  void firstVisitHasWhatTheBrokersNotedAndKeepsItForFifteenMinutesWhenOneRestarts() {
    noted(1, "{'100':{'in':5,'out':1},'101':{'in':6,'out':2}}");
    noted(2, "{'101':{'in':10,'out':20}}");
    assertEquals("{'100':[5,1],'101':[16,22]}", steps(510_000));
    noted(2, "{}");
    assertEquals("{'101':[16,22]}", steps(1_400_000));
  }

  @Test
  void secondsWithoutAMeasurementAreLeftOut() {
    cluster.node("gofka-1", 1, Set.of(Role.BROKER), new JsonObject());
    assertEquals(
        new JsonObject().put("seconds", new JsonObject()).put("steps", new JsonObject()),
        minute.add(cluster.nodes.values(), 70_500));
  }
}
