package io.gofka.system.cli;

import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Amount;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.Demo;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.TestFolders;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Processes of {@code gofka demo} are killed on purpose, and the cluster tells how it recovers. */
@InLongRuns
class ChaosIT {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static Path folder;
  private static Demo demo;
  private static String page;

  @BeforeAll
  static void start() {
    folder = TestFolders.create("chaos");
    demo = Demo.start(folder, "--brokers=3", "--controllers=1");
    page = demo.page();
    demo.bootstrap();
    Await.until("producers send", () -> acked() > 0);
    Await.until("all brokers have reported to the page", () -> brokersThatTakeFaults() == 3);
  }

  private static long brokersThatTakeFaults() {
    JsonObject nodes = ask(to("/views/chaos")).getJsonObject("nodes", new JsonObject());
    return nodes.fieldNames().stream()
        .map(nodes::getJsonObject)
        .filter(node -> node.getString("role").equals("broker") && node.getBoolean("allowed"))
        .count();
  }

  /** CI leaves this wait to {@link DemoIT}. */
  @AfterEach
  void shopGoesOn() throws Exception {
    if (Amount.includesAllTests()) {
      DemoShop.awaitProgress(demo.bootstrap());
    }
  }

  @AfterAll
  static void stop() {
    demo.close();
  }

  private static List<String> gofka(String... words) {
    return GofkaProcess.shortLived("256m", List.of(), words);
  }

  private static JsonObject ask(HttpRequest.Builder request) {
    try {
      HttpResponse<String> answer =
          HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      assertEquals(200, answer.statusCode(), answer.body());
      return new JsonObject(answer.body());
    } catch (IOException | InterruptedException failure) {
      throw new AssertionError(failure);
    }
  }

  private static HttpRequest.Builder to(String path) {
    return HttpRequest.newBuilder(URI.create(page + "/api/v1" + path));
  }

  private static long acked() {
    return ask(to("/traffic")).getJsonObject("checker", new JsonObject()).getLong("acked", 0L);
  }

  /** The broker that leads most partitions. */
  private static String leader() {
    JsonObject nodes = ask(to("/views/chaos")).getJsonObject("nodes");
    return nodes.fieldNames().stream()
        .max(
            (one, two) ->
                nodes.getJsonObject(one).getInteger("leads")
                    - nodes.getJsonObject(two).getInteger("leads"))
        .orElseThrow();
  }

  @Test
  void aKilledLeaderCostsNoRecord() {
    String leader = leader();
    JsonObject order = new JsonObject().put("kind", "kill").put("node", leader).put("seconds", 2);
    String id =
        ask(to("/faults")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(order.encode())))
            .getString("story");
    JsonObject[] story = {new JsonObject()};
    Await.until(
        () -> "the story ends: " + story[0].encodePrettily(),
        () -> {
          story[0] = ask(to("/views/chaos?story=" + id)).getJsonObject("story", new JsonObject());
          return !story[0].getString("outcome", "").isEmpty();
        });
    assertEquals("recovered", story[0].getString("outcome"), story[0]::encodePrettily);
    JsonObject killed = ask(to("/views/chaos")).getJsonObject("nodes").getJsonObject(leader);
    assertTrue(killed.getInteger("leads") > 0, story[0]::encodePrettily);
    JsonObject figures = story[0].getJsonObject("figures");
    assertEquals(0, figures.getLong("lost"));
    assertTrue(figures.getLong("leaders") >= figures.getLong("noticed"), figures::encode);
    assertTrue(figures.getLong("full") > 2_000, figures::encode);
    assertTrue(
        story[0].getJsonObject("lines").getJsonObject("1").getString("text").contains("was killed"),
        story[0]::encodePrettily);
  }

  /** Runs a scenario, whose story must have these texts in this order. */
  private static void assertStory(String scenario, String... texts) {
    ForkedProcess.Result run =
        ForkedProcess.run(gofka("chaos", "run", scenario, "--page", page), LONG_LIMIT);
    assertEquals(0, run.exitCode(), run.all());
    int position = 0;
    for (String text : texts) {
      position = run.out().indexOf(text, position);
      assertTrue(position >= 0, text + "\n" + run.all());
    }
  }

  @Test
  void damagedRecordIsFoundAndRepaired() {
    assertStory(
        "record-damaged",
        "was flipped, by gofka chaos.",
        "has found 1 range",
        "has repaired 1 range");
  }

  @Test
  void brokerThatLostItsDiskCopiesItsReplicasAgain() throws IOException {
    List<Path> marks = new ArrayList<>();
    try (var demos = Files.newDirectoryStream(folder, "gofka-demo-*")) {
      Path nodes = demos.iterator().next();
      for (int id = 1; id <= 3; id++) {
        marks.add(Files.createFile(nodes.resolve("broker-" + id + "/data/mark")));
      }
    }
    assertStory("disk-lost", "lost all its files", "empty disk", "all its replicas in sync");
    assertEquals(2, marks.stream().filter(Files::exists).count());
  }

  @Test
  void brokerWithAHungDiskHandsOverAndReturns() {
    assertStory("disk-hung", "was stalled", "was fenced", "is back", "all its replicas in sync");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "leader-kill",
        "controllers-lost",
        "leader-isolated",
        "min-isr",
        "consumer-crash",
        "slow-follower",
        "rolling-restart",
        "disk-full"
      })
  void scenariosEndWithoutALostRecord(String scenario) {
    ForkedProcess.Result run =
        ForkedProcess.run(gofka("chaos", "run", scenario, "--page", page), LONG_LIMIT);
    if (scenario.equals("controllers-lost")) {
      assertEquals(1, run.exitCode(), run.all());
      assertTrue(run.err().contains("with one controller there is no majority"), run.all());
    } else {
      assertEquals(0, run.exitCode(), run.all());
      assertTrue(run.out().contains("Records lost        0"), run.all());
    }
  }
}
