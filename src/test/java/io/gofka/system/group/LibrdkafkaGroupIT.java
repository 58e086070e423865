package io.gofka.system.group;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.ForkedProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members on librdkafka with {@code group.protocol=consumer}, which needs version 2.12 or later.
 * {@code -Dgofka.librdkafka} names the folder that has its {@code include} and {@code lib}.
 */
@InLongRuns
@Needs({Need.GCC, Need.LIBRDKAFKA})
class LibrdkafkaGroupIT {
  private static final String CONSUMER = "group.protocol=consumer";

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(ConsumerProtocolIT.SETTINGS);

  private static Path program;

  @BeforeAll
  static void compile(@TempDir Path folder) throws Exception {
    Path source = Path.of(LibrdkafkaGroupIT.class.getResource("/librdkafka/member.c").toURI());
    Path lib = Need.LIBRDKAFKA_FOLDER.resolve("lib").toAbsolutePath();
    program = folder.resolve("member");
    var command = new ArrayList<>(List.of("gcc", "-o", program.toString(), source.toString()));
    command.addAll(List.of("-I" + lib.resolveSibling("include"), "-L" + lib, "-Wl,-rpath," + lib));
    command.add("-lrdkafka");
    var result = ForkedProcess.run(command, LIMIT);
    assertEquals(0, result.exitCode(), result::all);
  }

  private static ForkedMember join(WatchedGroup group, String subscription, String... settings) {
    var command = new ArrayList<>(List.of(program.toString()));
    command.addAll(group.arguments(subscription, settings));
    return ForkedMember.start(command);
  }

  private static void leave(ForkedMember member) {
    member.process().terminate();
    var result = member.process().await(LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    assertEquals(List.of(), member.errors());
  }

  @Test
  void sharesAGroupWithAJavaMemberAndCommits() throws Exception {
    try (var group = new WatchedGroup(FIXTURE.bootstrap(), 4);
        var member = join(group, group.topic, CONSUMER)) {
      member.awaitPartitions(4);
      group.join(WatchedGroup.CONSUMER);
      member.awaitPartitions(2);
      group.awaitShares(2);
      group.send();
      group.awaitAllRead(member);
      group.awaitCommitted(4);
      leave(member);
      assertEquals(1, group.describe().members().size());
      group.awaitShares(4);
    }
  }

  @Test
  void patternFindsANewTopic() throws Exception {
    try (var group = new WatchedGroup(FIXTURE.bootstrap(), 2);
        var member = join(group, "^" + group.id + "-t.*", CONSUMER)) {
      member.awaitPartitions(2);
      KafkaClients.createTopic(group.admin, group.id + "-two", 3, Map.of());
      member.awaitPartitions(5);
      leave(member);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"range", "cooperative-sticky"})
  void classicMemberStaysThroughBothChangesOfTheProtocol(String assignor) throws Exception {
    String strategy = "partition.assignment.strategy=" + assignor;
    try (var group = new WatchedGroup(FIXTURE.bootstrap(), 4);
        var classic = join(group, group.topic, strategy, "heartbeat.interval.ms=200")) {
      classic.awaitPartitions(4);
      try (var modern = join(group, group.topic, CONSUMER, "group.remote.assignor=range")) {
        modern.awaitPartitions(2);
        classic.awaitPartitions(2);
        group.send();
        group.awaitAllRead(classic, modern);
        group.awaitCommitted(4);
        leave(modern);
      }
      classic.awaitPartitions(4);
      group.awaitType(GroupType.CLASSIC);
      group.send();
      group.awaitCommitted(8);
      leave(classic);
    }
  }
}
