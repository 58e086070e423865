package io.gofka.system.backup;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.backup.Guarantee.EXACTLY_ONCE;
import static io.gofka.system.backup.OrderCount.KAFKA_STREAMS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.backup.BackupCommand.Point;
import io.gofka.system.mirror.Side;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applications run during a round, and go on after the restore, with three brokers at both ends.
 * Their results, as Kafka's consumers read them, judge the point.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@InLongRuns
class RestoredApplicationsIT {
  private static final Pattern LACK =
      Pattern.compile("lacks topics (?<names>.+), because .* --at (?<time>\\S+)\\.$");

  private final Shop shop = new Shop();
  private final Side target = Clusters.create("restored");
  private BackupCommand backup;
  private Point round;
  private Point listed;
  private Point restored;
  private Point planAfterNarrowRound;

  @BeforeAll
  void backUpRestoreAndGoOn(@TempDir Path folder) throws Exception {
    backup = new BackupCommand(folder);
    try (Side source = Clusters.create("backed-up")) {
      Clusters.start(source);
      Jobs.create(source);
      round = shop.backUpWhileRunning(source, backup);
      listed = backup.list("latest");
      backup.run(source, "--topics=" + Orders.TOPIC);
    }
    Clusters.start(target);
    planAfterNarrowRound = backup.plan(target);
    restored = backup.restore(target, round);
    shop.goOn(target);
  }

  @AfterAll
  void stop() {
    try (target) {
      shop.close();
    }
  }

  @Test
  void connectSourceWritesEachLineOnce() {
    shop.assertLines(target, EXACTLY_ONCE);
  }

  @Test
  void kafkaStreamsCountsEachOrderOnce() {
    OrderCount.assertResults(target, KAFKA_STREAMS, EXACTLY_ONCE);
  }

  @Test
  void shareGroupGetsItsWaitingJobs() {
    EXACTLY_ONCE.assertResults("jobs", Jobs.WAITING, Jobs.workOff(target));
  }

  @Test
  void planAfterANarrowRoundNamesTheMissingTopicsAndTheirPoint() throws Exception {
    var missing = new TreeSet<>(get(target.admin().listTopics().names()));
    missing.remove(Orders.TOPIC);

    Matcher note =
        planAfterNarrowRound.notes().stream()
            .map(LACK::matcher)
            .filter(Matcher::find)
            .findAny()
            .orElseThrow(
                () -> new AssertionError("no note names missing topics: " + planAfterNarrowRound));
    assertEquals(missing, Set.of(note.group("names").split(", ")), note::group);
    assertEquals(round.time(), backup.list(note.group("time")).time());
  }

  @Test
  void commandsSayThatThePointIsExactlyOnce() {
    for (Point point : List.of(round, listed, restored)) {
      assertEquals(EXACTLY_ONCE.text(), point.guarantee(), point::toString);
    }
  }
}
