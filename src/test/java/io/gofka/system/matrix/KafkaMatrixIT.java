package io.gofka.system.matrix;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.browser.Browser;
import io.gofka.system.browser.Browser.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** All steps and pages in each cell of the matrix. */
@InLongRuns
class KafkaMatrixIT {
  @RegisterExtension static final Browser BROWSER = new Browser();

  @TempDir Path files;

  @ParameterizedTest
  @EnumSource
  void eachCommandAndPageDoesWhatTheServerAllowsAndNamesTheRest(Release release) throws Exception {
    List<String> wrong = new ArrayList<>();
    try (var kafka = new MatrixCluster(release, files)) {
      kafka.start();
      for (User user : User.values()) {
        try (var cell = new Cell(kafka, user, files.resolve(user.word()))) {
          cell.start();
          wrong.addAll(MatrixSteps.run(cell, MatrixSteps.FIRST));
          wrong.addAll(MatrixSteps.run(cell, MatrixSteps.COMMANDS, MatrixSteps.ROUTES));
          wrong.addAll(MatrixSteps.runOthers(cell));
          wrong.addAll(MatrixSteps.run(cell, MatrixSteps.LAST));
          openPages(cell, release);
          assertEquals("", cell.log());
          if (user == User.ADMIN) {
            assertEquals("", String.join("\n\n", wrong));
            assertCopies(cell);
          }
        }
      }
    }
  }

  private static void openPages(Cell cell, Release release) {
    boolean isAdmin = cell.user() == User.ADMIN;
    BROWSER.open(cell.page() + "/");
    BROWSER.see("partitions are healthy.");
    follow("Events", "Changes between two polls");
    follow("Nodes", "Broker 2");
    follow("Security", isAdmin ? "may read lone" : "The ACLs are unknown.");
    follow(
        "Transactions",
        release.hasZooKeeper() ? "version 3.0 or later" : isAdmin ? "Open for" : "lacks");
    follow("Doctor", "Checked at");
    follow("Groups", "billing");
    follow("billing", "2 records wait");
    follow("Topics", "fine");
    follow("fine", "don’t tell clients who writes");
    follow("Messages", "second of fine-0");
    BROWSER.open("about:blank");
  }

  private static void follow(String link, String text) {
    BROWSER.click(Kind.LINK, link);
    BROWSER.see(text);
  }

  /** Kafka's clients judge what the restore and the mirror have brought to Gofka. */
  private static void assertCopies(Cell cell) throws Exception {
    var restored = new TopicPartition("fine", 0);
    var mirrored = new TopicPartition("lone", 1);
    for (TopicPartition copy : List.of(restored, mirrored)) {
      try (var consumer = KafkaClients.consumer(cell.gofka().address(), Map.of())) {
        consumer.assign(List.of(copy));
        consumer.seek(copy, 1);
        assertEquals("second of " + copy, KafkaClients.read(consumer, 1).get(0).value());
      }
    }
    assertEquals(2, committed(cell, "reader-consumer", restored));
    assertEquals(1, committed(cell, "billing", mirrored));
  }

  private static long committed(Cell cell, String group, TopicPartition partition)
      throws Exception {
    var offsets = cell.gofka().admin().listConsumerGroupOffsets(group);
    return get(offsets.partitionsToOffsetAndMetadata()).get(partition).offset();
  }
}
