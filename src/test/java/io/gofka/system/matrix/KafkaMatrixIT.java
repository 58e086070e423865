package io.gofka.system.matrix;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.browser.Browser;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** All steps and pages in each cell of the matrix. */
@InLongRuns
class KafkaMatrixIT {
  @RegisterExtension static final Browser BROWSER = new Browser();

  @TempDir Path files;

  static Stream<Release> releases() {
    return Stream.of(Release.values()).filter(release -> !users(release).isEmpty());
  }

  private static List<User> users(Release release) {
    return Stream.of(User.values()).filter(user -> Selection.has(release, user)).toList();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void eachCommandAndPageDoesWhatTheServerAllowsAndNamesTheRest(Release release) throws Exception {
    List<String> wrong = new ArrayList<>();
    try (var kafka = new MatrixCluster(release, files)) {
      kafka.start();
      for (User user : users(release)) {
        try (var cell = new Cell(kafka, user, files.resolve(user.word()))) {
          cell.start(BROWSER);
          wrong.addAll(run(cell));
        }
      }
    }
    assertTrue(wrong.isEmpty(), () -> String.join("\n\n", wrong));
  }

  /** Returns all that is wrong in the cell. */
  private static List<String> run(Cell cell) throws Exception {
    List<String> wrong = new ArrayList<>(MatrixSteps.run(cell, MatrixSteps.FIRST));
    wrong.addAll(MatrixSteps.run(cell, MatrixSteps.PAGES));
    BROWSER.open("about:blank");
    wrong.addAll(MatrixSteps.run(cell, MatrixSteps.COMMANDS, MatrixSteps.ROUTES));
    wrong.addAll(MatrixSteps.runOthers(cell));
    wrong.addAll(MatrixSteps.run(cell, MatrixSteps.LAST));
    if (!cell.log().isEmpty()) {
      wrong.add(cell.words()[0] + ": the dashboard has logged " + cell.log());
    }
    if (cell.user() == User.ADMIN && Selection.hasAllSteps()) {
      try {
        assertCopies(cell);
      } catch (AssertionError | Exception failure) {
        wrong.add(cell.words()[0] + ": the copies in Gofka are wrong: " + failure);
      }
    }
    return wrong;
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
    assertEquals(1, committed(cell, "backed-up", restored));
    assertEquals(1, committed(cell, "billing", mirrored));
  }

  private static long committed(Cell cell, String group, TopicPartition partition)
      throws Exception {
    var offsets = cell.gofka().admin().listConsumerGroupOffsets(group);
    return get(offsets.partitionsToOffsetAndMetadata()).get(partition).offset();
  }
}
