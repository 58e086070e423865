package io.gofka.log.tier.owner;

import static io.gofka.log.tier.owner.BucketCluster.DELAY_MICROS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.log.tier.format.MarkObject;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.gofka.platform.bucket.BucketException;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import io.gofka.support.InCi;
import io.gofka.support.Seeds;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Clusters, their copies and a cluster that restores their topics share a {@link SharedBucket},
 * which fails the test when a needed object is deleted. Clusters are also restored from backups,
 * and recovered from exports with or without their logs.
 *
 * <p>No stop, outage or backup is as long or old as the delete delay, unless the cluster is given
 * up: the delay is all that the product promises.
 */
@ExtendWith(QuietLogs.class)
public class CopiesSimulationTest {
  private static final String ID = "original";

  @Test
  void noNeededObjectIsDeletedAndAllOthersAreInTheEnd() {
    Seeds.of(1, 5, 60).inParallel(CopiesSimulationTest::run);
  }

  @Test
  @InCi
  void seedsThatFailedOnceDoSoNoMore() {
    Seeds.kept("copies-seeds.txt").inParallel(CopiesSimulationTest::run);
  }

  public static long run(long seed) {
    Run run = new Run(seed);
    try {
      run.all();
      return seed;
    } finally {
      if (Seeds.isReplay()) {
        System.out.println(run.world.lastTrace());
      }
    }
  }

  private static final class Run {
    private final World world;
    private final SharedBucket bucket;
    private final List<BucketCluster> clusters;

    /** The clusters that began neither as a copy nor from a backup. */
    private final List<BucketCluster> founders;

    private final boolean hasCopies;
    private final Map<BucketCluster, Long> stoppedAtMicros = new HashMap<>();

    private final Map<BucketCluster, ClusterImage> exports = new HashMap<>();
    private final Set<BucketCluster> recovered = new HashSet<>();

    Run(long seed) {
      world = new World(seed, Seeds.isReplay(), 5_000_000);
      bucket = new SharedBucket(world);
      clusters = bucket.clusters;
      hasCopies = seed % 3 != 0;
      bucket.faultProbability = 0.01 * world.between(0, 3);
      new BucketCluster(bucket, ID).create("a");
      new BucketCluster(bucket, "other").create("a");
      founders = List.copyOf(clusters);
    }

    void all() {
      while (world.nowMicros() < 12 * DELAY_MICROS) {
        pass(world.about(20 * World.SECONDS));
        // A recovered cluster may not know its own last marks, and then waits for a claim.
        BucketCluster cluster = any(clusters);
        assertTrue(
            hasCopies || recovered.contains(cluster) || !cluster.hasConflict(),
            "a conflict without a copy");
        if (cluster.isRunning()) {
          act(cluster);
        }
      }
      comeToRest();
    }

    private void act(BucketCluster cluster) {
      try {
        if (world.chance(0.15)) {
          operate(cluster);
        } else {
          use(cluster, any(List.of("a", "b")));
        }
      } catch (BucketException | ApiException failed) {
        world.trace(failed.getMessage());
      }
    }

    private void use(BucketCluster cluster, String topic) {
      BucketCluster owner = any(clusters);
      if (cluster.image.topic(topic).isEmpty()) {
        // A restore refuses the folders that its own cluster writes, and a copy writes the same
        // folders.
        boolean canBorrow =
            isOriginal(owner)
                && !isOriginal(cluster)
                && owner.image.topic(topic).isPresent()
                && owner.hasUploads(owner.folder(topic));
        if (canBorrow) {
          cluster.restore(topic, owner, owner.folder(topic));
        } else {
          cluster.create(topic);
        }
      } else if (world.chance(0.96)) {
        cluster.localRecords = (int) world.between(0, 2);
        cluster.upload(topic, world.chance(0.1) ? 1 : 30);
      } else {
        String folder = cluster.folder(topic);
        cluster.delete(topic);
        world.after(world.between(1, DELAY_MICROS / 2), () -> maybeTakeBack(cluster, folder));
      }
    }

    private void maybeTakeBack(BucketCluster cluster, String folder) {
      if (cluster.isRunning() && cluster.hasUploads(folder) && world.chance(0.3)) {
        cluster.restore("back" + world.nowMicros(), cluster, folder);
      }
    }

    private void operate(BucketCluster cluster) {
      switch ((int) world.between(0, 8)) {
        case 0 -> cluster.restart((int) world.between(1, 2));
        case 1 -> stopForAWhile(cluster);
        case 2 -> {
          if (hasCopies && clusters.size() < 4 && world.chance(0.3)) {
            stopForAWhile(cluster.copy());
          }
        }
        case 3 -> {
          // One cluster of each id stays, so that there is something to judge.
          if (clusters.stream()
                  .filter(BucketCluster::isRunning)
                  .filter(it -> isOriginal(it) == isOriginal(cluster))
                  .count()
              > 1) {
            cluster.abandon();
          }
        }
        case 4 -> {
          if (cluster.hasConflict() || world.chance(0.1)) {
            cluster.claim();
          }
        }
        case 5 -> exports.put(cluster, cluster.image);
        case 6 -> maybeRecover(cluster);
        case 7 -> {
          if (hasCopies && world.chance(0.3)) {
            restoreBackupLater(cluster);
          }
        }
        default -> {
          bucket.isDown = true;
          world.after(world.between(1, DELAY_MICROS / 10), () -> bucket.isDown = false);
        }
      }
    }

    private void restoreBackupLater(BucketCluster cluster) {
      BucketCluster backup = cluster.copy();
      exports.put(backup, exports.getOrDefault(cluster, cluster.image));
      stoppedAtMicros.put(backup, world.nowMicros());
      world.after(
          world.between(1, DELAY_MICROS / 3),
          () -> {
            cluster.abandon();
            backup.start();
          });
    }

    /** A plan fails while the bucket fails, and changes nothing, so the operator waits for it. */
    private void maybeRecover(BucketCluster cluster) {
      if (!exports.containsKey(cluster) || bucket.isDown) {
        return;
      }
      boolean keepsLogs =
          world.chance(0.8) || (!founders.contains(cluster) && !hasMarkOfItsOwn(cluster));
      double faultProbability = bucket.faultProbability;
      bucket.faultProbability = 0;
      recover(new ModelRecovery(cluster, exports.get(cluster), keepsLogs));
      recovered.add(cluster);
      bucket.faultProbability = faultProbability;
    }

    private void recover(ModelRecovery recovery) {
      RecoveryPlan plan;
      try {
        plan = recovery.plan();
      } catch (RecoveryException question) {
        world.trace(question.getMessage());
        // No log shows the deletion of records that were only in the bucket.
        boolean mayBeRestart =
            (!recovery.keepsLogs() || recovery.cluster().hasDeletedSince(recovery.export()))
                && question.getMessage().contains("from a later start");
        // An original could have made such an upload just after the cluster's copying.
        boolean mayBeInterruptedUpload =
            ModelRecovery.folderIn(question)
                .filter(recovery.cluster()::endsWithInterruptedUpload)
                .isPresent();
        assertTrue(
            mayBeRestart || mayBeInterruptedUpload || mayHaveOthersUploads(recovery.cluster()),
            question::getMessage);
        recover(recovery.answering(question));
        return;
      }
      world.trace("recovery, keeps logs: " + recovery.keepsLogs() + ", " + plan.findings());
      Optional<String> wrong = recovery.wrongFolder(plan);
      if (wrong.isPresent()) {
        recover(recovery.distrusting(wrong.get()));
      } else {
        recovery.judgeAndCarryOut(plan);
      }
    }

    /**
     * A restored topic's folder has the uploads of the topic that was deleted. To a recovered
     * cluster, delayed marks and left-out uploads from before its recovery look like a copy's.
     */
    private boolean mayHaveOthersUploads(BucketCluster cluster) {
      return hasCopies
          || !cluster.image.tiers().restored().isEmpty()
          || recovered.contains(cluster);
    }

    /**
     * Without that mark and without logs, a copy's recovery can have the same inputs as a recovery
     * of its original.
     */
    private boolean hasMarkOfItsOwn(BucketCluster cluster) {
      return cluster.image.tiers().ownership().lastMark().stream()
          .allMatch(
              mark -> bucket.keys().contains(MarkObject.key(cluster.image.clusterId(), mark)));
    }

    private void stopForAWhile(BucketCluster cluster) {
      if (world.nowMicros() - stoppedAtMicros.getOrDefault(cluster, -DELAY_MICROS)
          >= DELAY_MICROS) {
        stoppedAtMicros.put(cluster, world.nowMicros());
        cluster.stop();
        assertEquals(
            cluster.image,
            MetadataSnapshot.decode(
                cluster.image.metadataOffset(), MetadataSnapshot.encode(cluster.image)));
        world.after(
            world.between(1, DELAY_MICROS / 3),
            () -> {
              if (clusters.contains(cluster)) {
                cluster.start();
              }
            });
      }
    }

    private void comeToRest() {
      bucket.faultProbability = 0;
      pass(3 * DELAY_MICROS);
      clusters.forEach(cluster -> assertTrue(bucket.uploads().containsAll(cluster.needed())));
      BucketCluster last = any(clusters.stream().filter(Run::isOriginal).toList());
      clusters.stream().filter(it -> it != last).toList().forEach(BucketCluster::abandon);
      last.claim();
      long claimedMicros = world.nowMicros();
      pass(DELAY_MICROS / 10); // For deletions that are under way.
      Set<String> uploads = bucket.uploads();
      world.runUntil(claimedMicros + DELAY_MICROS);
      assertTrue(bucket.uploads().containsAll(uploads), "after a claim, all objects wait again");
      pass(5 * DELAY_MICROS);
      assertEquals("", last.owner(1).problem() + last.owner(2).problem());
      assertEquals(Map.of(), last.image.tiers().deletedFolders());
      assertTrue(bucket.keys().stream().filter(key -> key.startsWith(ID + "/marks/")).count() <= 2);
      Set<String> garbage = bucket.uploads();
      garbage.removeAll(last.needed());
      for (TieredTopicImage topic : last.image.tiers().topics().values()) {
        // An object of a later generation may be an upload that is yet to be committed, so it
        // stays.
        assertTrue(topic.history(0).commits().size() <= 7, topic::toString);
        assertEquals(
            List.of(),
            garbage.stream()
                .filter(key -> key.startsWith(topic.folder()))
                .filter(
                    key ->
                        ObjectKey.parse(key).orElseThrow().generation()
                            <= topic.pointer(0).generation())
                .toList());
      }
    }

    private static boolean isOriginal(BucketCluster cluster) {
      return cluster.image.clusterId().equals(ID);
    }

    private void pass(long micros) {
      world.runUntil(world.nowMicros() + micros);
    }

    private <T> T any(List<T> choices) {
      return choices.get(world.random().nextInt(choices.size()));
    }
  }
}
