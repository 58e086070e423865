package io.gofka.system.backup;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.backup.MockS3.Tier;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code gofka backup} with a bucket that archives objects, or keeps their versions. */
@InLongRuns
class BucketRulesIT {
  @RegisterExtension final TestNode node = new TestNode();
  @TempDir Path folder;

  private final MockS3 s3 = new MockS3();

  @BeforeEach
  void backUpATopic() throws Exception {
    get(node.admin().createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all());
    node.producer(Map.of()).send(new ProducerRecord<>("orders", "x".repeat(200_000))).get();
    backup(0, "run", cluster());
  }

  @AfterEach
  void stop() {
    s3.close();
  }

  @Test
  void restoreRefusesArchivedPacksBeforeAnyChangeAndTakesRestoredPacks() throws Exception {
    s3.movePacks(Tier.GLACIER);
    String refusal = backup(1, "restore", cluster(), "--topic=orders", "--as=copy", "--yes");
    assertFalse(get(node.admin().listTopics().names()).contains("copy"), refusal);
    assertTrue(refusal.contains("archived") && refusal.contains("restore-object"), refusal);

    s3.movePacks(Tier.RESTORED_FROM_GLACIER);
    backup(0, "restore", cluster(), "--topic=orders", "--as=copy", "--yes");
    assertTrue(get(node.admin().listTopics().names()).contains("copy"));
  }

  @Test
  void verifyTellsWhichTiersCanBeRead() {
    for (Tier tier : List.of(Tier.DEEP_ARCHIVE, Tier.ARCHIVE_ACCESS)) {
      s3.movePacks(tier);
      assertTrue(backup(1, "verify", "--quick").contains("ARCHIVED"), tier::toString);
    }
    for (Tier tier : List.of(Tier.GLACIER_IR, Tier.INTELLIGENT_TIERING)) {
      s3.movePacks(tier);
      assertTrue(backup(0, "verify").contains("intact"), tier::toString);
    }
  }

  @Test
  void roundReportsArchivedPacksUntilAFullRound() throws Exception {
    Path metrics = folder.resolve("backup.prom");
    s3.movePacks(Tier.GLACIER);
    s3.dateLastRoundBack();
    assertTrue(backup(1, "run", cluster(), "--metrics=" + metrics).contains("archived"));
    assertTrue(Files.readString(metrics).matches("(?s).*\ngofka_backup_archived\\{[^}]*} 1\n.*"));

    backup(0, "run", cluster(), "--metrics=" + metrics, "--full");
    assertTrue(Files.readString(metrics).matches("(?s).*\ngofka_backup_archived\\{[^}]*} 0\n.*"));
  }

  @Test
  void forgetSaysWhatStaysInABucketWithVersions() {
    backup(0, "run", cluster(), "--exclude=orders");
    String rule = "NoncurrentVersionExpiration";
    assertFalse(backup(0, "forget", "--topic=orders", "--dry-run").contains(rule));
    for (String status : List.of("Suspended", "denied")) {
      s3.versioning = status;
      assertTrue(backup(0, "forget", "--topic=orders", "--dry-run").contains(rule), status);
    }
    s3.versioning = "Enabled";
    String done = backup(0, "forget", "--topic=orders", "--yes");
    assertTrue(done.contains(rule) && !done.contains("Erase"), done);
    assertTrue(backup(1, "forget", "--topic=orders", "--yes").contains(rule));
  }

  private String cluster() {
    return "--bootstrap=" + node.address();
  }

  @CanIgnoreReturnValue
  private String backup(int exitCode, String verb, String... options) {
    var command =
        new ArrayList<>(
            GofkaProcess.shortLived(
                "256m",
                List.of("-Daws.disableEc2Metadata=true"),
                "backup",
                verb,
                "s3://safe/prod",
                "--bucket-setting=gofka.remote.endpoint=" + s3.endpoint()));
    command.addAll(List.of(options));
    var keys = Map.of("AWS_ACCESS_KEY_ID", "the-id", "AWS_SECRET_ACCESS_KEY", "the-secret");
    try (var process = ForkedProcess.start(command, keys, null)) {
      ForkedProcess.Result result = process.await(Hang.LIMIT);
      assertEquals(exitCode, result.exitCode(), result::all);
      return result.all();
    }
  }
}
