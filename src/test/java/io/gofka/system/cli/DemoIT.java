package io.gofka.system.cli;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Demo;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** The command demo, and what it leaves behind: nothing. */
@Needs(Need.GOFKA_AS_BROKER)
@InLongRuns
class DemoIT {

  private static void awaitEnd(List<ProcessHandle> nodes) {
    Await.until("all nodes have ended", () -> nodes.stream().noneMatch(DemoIT::runs));
  }

  /** A process that has ended stays in the table until its parent has asked for its exit code. */
  private static boolean runs(ProcessHandle process) {
    return process.isAlive() && process.info().command().isPresent();
  }

  private static List<Path> content(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.getFileName().toString().startsWith("gofka-demo")).toList();
    }
  }

  private static long records(String bootstrap) throws Exception {
    try (var admin = KafkaClients.admin(bootstrap)) {
      var orders = new TopicPartition("orders", 0);
      return KafkaClients.get(admin.listOffsets(Map.of(orders, OffsetSpec.latest())).all())
          .get(orders)
          .offset();
    }
  }

  @Test
  void pageAndTrafficRunUntilSigtermWhichLeavesNothing() throws Exception {
    Path temporary = TestFolders.create("demo");
    try (Demo demo = Demo.start(temporary, "--controllers", "1", "--brokers", "2")) {
      URI page = URI.create(demo.page() + "/");
      var request = HttpRequest.newBuilder(page).timeout(LIMIT).build();
      String html = HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
      assertTrue(html.contains("<title>Gofka"), html);
      String bootstrap = demo.bootstrap();
      long before = records(bootstrap);
      Await.until("orders come in", () -> records(bootstrap) > before);
      DemoShop.awaitProgress(bootstrap);
      List<ProcessHandle> nodes = demo.nodes();
      assertEquals(3, nodes.size());
      demo.process().terminate();
      var end = demo.process().await(LIMIT);
      assertEquals(143, end.exitCode(), "128 + SIGTERM");
      assertEquals("", end.err());
      assertFalse(nodes.stream().anyMatch(DemoIT::runs));
      assertEquals(List.of(), content(temporary));
    }
  }

  @Test
  void nodesOfADemoThatKeepsItsDataStopCleanly() throws Exception {
    Path temporary = TestFolders.create("demo-kept");
    Path data = temporary.resolve("data");
    try (Demo demo =
        Demo.start(temporary, "--controllers=1", "--brokers=1", "--empty", "--data=" + data)) {
      demo.bootstrap();
      demo.process().terminate();
      demo.process().await(LIMIT);
    }
    String log = Files.readString(data.resolve("broker-1/node.log"));
    assertTrue(log.contains("Gofka has stopped"), log);
  }

  @Test
  void nodesEndWithAKilledDemoAndTheNextOneDeletesItsFolder() throws Exception {
    Path temporary = TestFolders.create("demo-killed");
    try (Demo demo = Demo.start(temporary, "--controllers", "1", "--brokers", "1", "--empty")) {
      demo.page();
      List<ProcessHandle> nodes = demo.nodes();
      assertEquals(2, nodes.size());
      demo.process().kill();
      awaitEnd(nodes);
    }
    List<Path> left = content(temporary);
    assertEquals(1, left.size());
    try (Demo next = Demo.start(temporary, "--controllers", "1", "--brokers", "1", "--empty")) {
      Await.until("the folder is deleted", () -> !Files.exists(left.get(0)));
      next.process().terminate();
      next.process().await(LIMIT);
    }
    assertEquals(List.of(), content(temporary));
  }
}
