package io.gofka.backup;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.backup.format.PointName;
import io.gofka.backup.restore.Restore;
import io.gofka.backup.restore.RestorePlan;
import io.gofka.backup.restore.RestorePlanner;
import io.gofka.backup.restore.Selection;
import io.gofka.backup.run.Round;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.BucketStorage;
import io.gofka.backup.store.ChainReader;
import io.gofka.backup.store.Cleanup;
import io.gofka.backup.store.Storage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.streams.topology.Source;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;

/** The real classes of backups and restores, between a simulated cluster and a bucket in memory. */
final class BackupFixture {
  static final long HOUR_MS = 3_600_000;
  static final long DAY_MS = 24 * HOUR_MS;
  static final long KEEP_MS = 3 * DAY_MS;

  final Random random;
  final SimulatedCluster cluster;
  final MemoryBucket bucket;
  final Storage storage;
  OptionalLong keepMs = OptionalLong.of(KEEP_MS);

  String positionTopics = "";
  Runnable afterPut = () -> {};

  /** Whether objects get their times from the command's clock, as in a local folder. */
  boolean hasOneClock;

  /** The true time of each point that was ever stored, in the order of writing. */
  final Map<PointName, Long> writtenAtMs = new LinkedHashMap<>();

  BackupFixture(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    cluster = new SimulatedCluster(random);
    bucket =
        new MemoryBucket(() -> hasOneClock ? cluster.timestampMs() : cluster.trueTimestampMs()) {
          @Override
          public synchronized void put(
              String key, Source source, long position, int length, byte[] md5) throws IOException {
            maybeFail();
            super.put(key, source, position, length, md5);
            PointName.of(key)
                .ifPresent(name -> writtenAtMs.putIfAbsent(name, cluster.trueTimestampMs()));
            afterPut.run();
            maybeFail();
          }

          @Override
          public synchronized void delete(String key) {
            maybeFail();
            super.delete(key);
          }
        };
    storage = new BucketStorage(bucket);
  }

  private void maybeFail() {
    cluster.maybeKill(40);
    if (cluster.fails(60)) {
      throw new BucketException("The bucket fails.");
    }
  }

  Round.Result round() {
    return round(new Backup(storage), SimulatedCluster.ID, false);
  }

  Round.Result round(Backup backup, String clusterId, boolean isFull) {
    var selection = selection(clusterId, cluster.selection.topics(), cluster.selection.groups());
    try {
      return new Round(
              backup,
              cluster,
              new Round.Options(selection, keepMs, isFull, true, positionTopics),
              random,
              Progress.NONE)
          .run();
    } finally {
      cluster.endCommand();
    }
  }

  static MirrorImage selection(String clusterId, String topics, String groups) {
    return new MirrorImage(
        "backup", "", clusterId, topics, "", groups, Set.of(), Map.of(), false, 0, 0);
  }

  Cleanup.Deleted expire() {
    try {
      return new Cleanup(storage).expire(keepMs.orElseThrow(), cluster);
    } finally {
      cluster.endCommand();
    }
  }

  Cleanup.Deleted makeRoom() {
    try {
      return new Cleanup(storage).makeRoom(keepMs, cluster);
    } finally {
      cluster.endCommand();
    }
  }

  SimulatedTarget target() {
    return new SimulatedTarget(random, cluster.timestampMs());
  }

  RestorePlan plan(SimulatedTarget target, Selection selection) {
    return new RestorePlanner(
            new Backup(storage), new ChainReader(storage, Runnable::run), target, selection)
        .plan();
  }

  @CanIgnoreReturnValue
  Restore.Outcome restore(SimulatedTarget target, Selection selection) {
    return new Restore(
            plan(target, selection), new ChainReader(storage, Runnable::run), target, Progress.NONE)
        .carryOut();
  }

  static Selection at(PointName point) {
    return new Selection(
        Set.of(), "", Optional.empty(), Set.of(), false, OptionalLong.of(point.timestampMs()));
  }
}
