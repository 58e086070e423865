package io.gofka.system.share;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.KafkaTool;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka's command line tools for share groups, unmodified. */
@InLongRuns
class ShareToolsIT {
  private static final String CONSOLE = "consumer.ConsoleShareConsumer";
  private static final String SHARE_GROUPS = "consumer.group.ShareGroupCommand";

  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(ShareQueue.quick(BrokerSettings.named("share-tools")));

  private final ShareQueue queue = new ShareQueue(FIXTURE.bootstrap());

  @AfterEach
  void close() {
    queue.close();
  }

  /** The lines that a tool prints, with single spaces. In the arguments, NAME is the queue's. */
  private List<String> tool(String name, String args) {
    String all =
        "--bootstrap-server " + FIXTURE.bootstrap() + " " + args.replace("NAME", queue.name);
    var command =
        KafkaTool.command(
            FIXTURE.bootstrap(), "org.apache.kafka.tools." + name, List.of(all.split(" ", -1)));
    var result = ForkedProcess.run(command, LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    return result
        .out()
        .lines()
        .map(line -> line.replace(queue.name, "NAME").strip().replaceAll("\\s+", " "))
        .toList();
  }

  private static void assertHasLine(String pattern, List<String> lines) {
    assertTrue(lines.stream().anyMatch(line -> line.matches(pattern)), pattern + " in " + lines);
  }

  @Test
  void groupOfTheConsoleConsumerIsListedDescribedResetAndDeleted() throws Exception {
    queue.create(Map.of()).send("a", "b", "c");
    String consume = "--topic NAME --group NAME --max-messages ";
    assertEquals(List.of("a", "b", "c"), tool(CONSOLE, consume + 3));
    queue.send("d");

    assertHasLine("NAME Share share", tool("GroupsCommand", "--list"));
    assertHasLine("NAME Empty", tool(SHARE_GROUPS, "--list --state"));
    // Start offset and lag are the last columns.
    assertHasLine("NAME NAME 0 .*3 1", tool(SHARE_GROUPS, "--describe --group NAME"));

    tool(SHARE_GROUPS, "--reset-offsets --group NAME --topic NAME --to-earliest --execute");
    assertEquals(List.of("a", "b", "c", "d"), tool(CONSOLE, consume + 4));

    tool(SHARE_GROUPS, "--delete --group NAME");
    assertFalse(tool(SHARE_GROUPS, "--list").contains("NAME"));
  }

  @Test
  void membersAreDescribedWithTheirPartitions() throws Exception {
    queue.create(Map.of()).send("a");
    ShareQueue.next(queue.member(Map.of("client.id", "worker")));

    assertHasLine(
        "NAME .* worker 1 NAME:0", tool(SHARE_GROUPS, "--describe --group NAME --members"));
    assertHasLine("NAME .* Stable 1", tool(SHARE_GROUPS, "--describe --group NAME --state"));
  }

  @Test
  void performanceTestConsumesAllRecords() throws Exception {
    int records = 20_000;
    queue.create(Map.of());
    KafkaClients.send(FIXTURE.bootstrap(), queue.partition(), KafkaClients.values("v", records));

    String args = "--topic NAME --group NAME --threads 2 --timeout 50000 --num-records " + records;
    assertHasLine(".*, " + records + ", \\d+", tool("ShareConsumerPerformance", args));
  }
}
