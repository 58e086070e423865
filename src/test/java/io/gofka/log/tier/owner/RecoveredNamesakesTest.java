package io.gofka.log.tier.owner;

import static io.gofka.log.tier.owner.ModelRecovery.findings;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.recovery.Finding;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A recovery chooses between the folder that the export knows, which has the offsets 0 to 3, and a
 * later folder with the same topic name.
 */
@ExtendWith(QuietLogs.class)
class RecoveredNamesakesTest {
  private final World world = new World(1, false, 5_000_000);
  private final SharedBucket bucket = new SharedBucket(world);
  private final BucketCluster cluster = new BucketCluster(bucket, "original");
  private ModelLog firstLog;
  private BucketCluster coldCopy;
  private ModelRecovery recovery;
  private ClusterImage earlierExport;
  private ClusterImage export;
  private String known;
  private String later;

  @BeforeEach
  void exportAndCreateTheTopicAgain() {
    cluster.create("t");
    passSeconds(10);
    IntStream.range(0, 4).forEach(_ -> cluster.write("t"));
    firstLog = cluster.log(cluster.image.topic("t").orElseThrow());
    cluster.localRecords = 1;
    upload(2);
    earlierExport = cluster.image;
    upload(2);
    cluster.localRecords = 0;
    coldCopy = cluster.copy();
    export = cluster.image;
    recovery = new ModelRecovery(cluster, export, true);
    known = cluster.folder("t");
    cluster.delete("t");
    cluster.create("t");
    later = cluster.folder("t");
    passSeconds(200);
  }

  private void passSeconds(long seconds) {
    world.runUntil(world.nowMicros() + seconds * World.SECONDS);
  }

  private void upload(int records) {
    IntStream.range(0, records).forEach(_ -> cluster.upload("t", 100));
  }

  /** The later topic gets as many records, and is deleted. A recovery brings the first back. */
  private void bringBackTheExportedTopic() {
    upload(4);
    cluster.delete("t");
    cluster.continueFrom(recovery.plan().image(), Map.of(known, cluster.content(known)));
    passSeconds(10);
    cluster.write("t");
  }

  private static List<String> changedFolders(ModelRecovery recovery) {
    return findings(recovery.plan(), Finding.CHANGED_FOLDERS);
  }

  private void assertOperatorChooses(ModelRecovery recovery) {
    String question = assertThrows(RecoveryException.class, recovery::plan).getMessage();
    assertTrue(question.contains(later + " fits only by its name and offsets"), question);
    assertEquals(List.of(), changedFolders(recovery.distrusting(later)));
    assertEquals(List.of("t: " + later), changedFolders(recovery.trusting(later)));
  }

  @Test
  void secondRecoveryAsks() {
    bringBackTheExportedTopic();

    assertOperatorChooses(recovery);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void secondRecoveryAsksIfTheBatchesOfEitherFolderAreGone(boolean isKnownFolder) {
    bringBackTheExportedTopic();
    bucket.clusters.clear(); // The bucket may now lose what the clusters need.
    bucket.keys().stream()
        .filter(key -> key.startsWith(isKnownFolder ? known : later) && key.endsWith(".log"))
        .forEach(bucket::delete);

    assertOperatorChooses(recovery);
  }

  @Test
  void secondRecoveryAsksIfOnlyUploadsSinceTheExportReachTheLog() {
    bringBackTheExportedTopic();

    assertOperatorChooses(new ModelRecovery(cluster, earlierExport, true));
  }

  /** The log of the cold copy begins at offset 3, where the later folder ends. */
  @Test
  void recoveryOfAColdCopyAsks() {
    upload(3);

    assertOperatorChooses(new ModelRecovery(coldCopy, export, true));
  }

  /** As after tiered storage was disabled and enabled again. */
  @Test
  void topicGetsALaterFolderThatEndsWithItsOwnBatch() {
    cluster.replaceLog("t", firstLog);
    upload(4);
    cluster.returnWithLog("t", export);

    assertEquals(List.of("t: " + later), changedFolders(recovery));
  }

  @Test
  void topicWhoseLogBeginsAfterTheKnownFolderGetsTheLaterFolder() {
    upload(5);
    cluster.returnWithLog("t", export);

    assertEquals(List.of("t: " + later), changedFolders(recovery));
  }
}
