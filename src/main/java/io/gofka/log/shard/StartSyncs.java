package io.gofka.log.shard;

import io.gofka.log.disk.DiskTask;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.Segment;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Syncs the logs that a worker has just opened in one log directory. */
final class StartSyncs {
  private final Map<PartitionLog, Exception> failures = new HashMap<>();

  private interface Step {
    Optional<DiskTask> of(PartitionLog log) throws IOException;
  }

  private StartSyncs() {}

  /**
   * Many logs share a sync of the file system. Each log then syncs its segment anyway, because only
   * that reports the file's write errors; but that sync has nothing to write.
   *
   * @return why logs are not durable
   */
  static Map<PartitionLog, Exception> run(Disk disk, List<PartitionLog> logs, int manyLogs) {
    var syncs = new StartSyncs();
    if (logs.size() >= manyLogs) {
      syncs.forEach(logs, log -> log.durability().rewriteUnproven());
      if (disk.syncTogether(logs.stream().map(PartitionLog::folder).toList())) {
        logs.forEach(log -> log.segments().forEach(Segment::nameSynced));
      }
    }
    syncs.forEach(logs, log -> Optional.of(log.flush()));
    return syncs.failures;
  }

  private void forEach(List<PartitionLog> logs, Step step) {
    for (PartitionLog log : logs) {
      try {
        Optional<DiskTask> task = failures.containsKey(log) ? Optional.empty() : step.of(log);
        if (task.isPresent()) {
          task.get().run();
          task.get().done();
        }
      } catch (IOException | RuntimeException failure) {
        failures.put(log, failure);
      }
    }
  }
}
