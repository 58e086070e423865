package io.gofka.system.backup;

import static io.gofka.system.backup.Guarantee.AT_LEAST_ONCE;
import static io.gofka.system.backup.OrderCount.KAFKA_STREAMS;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.backup.BackupCommand.Point;
import io.gofka.system.mirror.Side;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.BrokerSettings;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applications run at Apache Kafka during a round, and go on at Gofka after the restore. */
@InLongRuns
class RestoredFromKafkaIT {
  private static final BrokerSettings KAFKA =
      BrokerSettings.named("backed-up-kafka").with("transaction.state.log.num.partitions", "2");

  /** The name as a word, and not as a part of a topic's name. */
  private static final Pattern APPLICATION =
      Pattern.compile("(?<![\\w-])" + KAFKA_STREAMS + "(?![\\w-])");

  @Test
  void nothingIsSkippedAndThePlanNamesTheStreamsApplication(@TempDir Path folder) throws Exception {
    var backup = new BackupCommand(folder);
    try (Side target = Clusters.create("restored");
        var shop = new Shop()) {
      Point round;
      try (var source = new Side(new ApacheKafkaProcess(KAFKA))) {
        Clusters.start(source);
        round = shop.backUpWhileRunning(source, backup);
      }
      Clusters.start(target);
      Point restored = backup.restore(target, round);
      shop.goOn(target);

      assertAll(
          () -> shop.assertLines(target, AT_LEAST_ONCE),
          () -> OrderCount.assertResults(target, KAFKA_STREAMS, AT_LEAST_ONCE),
          () ->
              assertTrue(
                  restored.notes().stream().anyMatch(APPLICATION.asPredicate()),
                  restored::toString),
          () -> assertEquals(AT_LEAST_ONCE.text(), round.guarantee()),
          () -> assertEquals(AT_LEAST_ONCE.text(), restored.guarantee()));
    }
  }
}
