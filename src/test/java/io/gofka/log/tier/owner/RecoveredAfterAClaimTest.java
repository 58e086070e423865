package io.gofka.log.tier.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A copy of a cluster is recovered after the original's claim has removed the copy's marks. The
 * export is from the copying, and has the offsets 0 and 1. The original has then uploaded 2 and 3,
 * and the copy has uploaded its own records at the offsets 2 to 4.
 */
@ExtendWith(QuietLogs.class)
class RecoveredAfterAClaimTest {
  private final World world = new World(1, false, 5_000_000);
  private final SharedBucket bucket = new SharedBucket(world);
  private final BucketCluster original = new BucketCluster(bucket, "original");
  private ClusterImage export;
  private ModelRecovery recovery;
  private String historyOfTheExport;

  @BeforeEach
  void copyAndUploadInBothClusters() {
    original.create("t");
    passSeconds(10);
    upload(original, 2);
    export = original.image;
    historyOfTheExport = export.tiers().ownership().lastMark().orElseThrow().toString();
    BucketCluster copy = original.copy();
    upload(original, 2);
    copy.start();
    passSeconds(200);
    upload(copy, 3);
    copy.stop();
    recovery = new ModelRecovery(copy, export, true);
  }

  private void passSeconds(long seconds) {
    world.runUntil(world.nowMicros() + seconds * World.SECONDS);
  }

  private static void upload(BucketCluster cluster, int records) {
    IntStream.range(0, records).forEach(_ -> cluster.upload("t", 100));
  }

  private void claimInTheOriginal() {
    original.claim();
    passSeconds(10);
  }

  @Test
  void historyOfTheExportIsOffered() {
    upload(original, 5);
    claimInTheOriginal();

    String question = assertThrows(RecoveryException.class, recovery::plan).getMessage();
    String choice = "--history " + historyOfTheExport + " \\([^)]*\\), the metadata's history: ";
    assertTrue(question.matches(".*" + choice + ".*"), question);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void uploadsBeforeAGapAreInDoubt(boolean hasOnlyTheLastUploadOfTheCopy) {
    claimInTheOriginal();
    bucket.clusters.clear(); // The bucket may now lose what the clusters need.
    if (hasOnlyTheLastUploadOfTheCopy) {
      bucket.uploads().stream().filter(key -> key.matches(".*/[34]-1-.*")).forEach(bucket::delete);
    }
    ModelRecovery chosen = recovery.choosing(historyOfTheExport);

    String question = assertThrows(RecoveryException.class, chosen::plan).getMessage();
    assertTrue(question.contains("may end with the original's uploads"), question);
    var partition = export.topic("t").orElseThrow().partition(0);
    assertEquals(
        export.tiers().pointer(partition),
        chosen.distrusting(original.folder("t")).plan().image().tiers().pointer(partition));
  }
}
