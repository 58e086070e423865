package io.gofka.log.shard;

import io.gofka.common.Loggers;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.partition.LogClosing;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.shard.directory.ShardDirectories;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Makes the logs of a stopping shard durable. In a directory with few logs, each log syncs its own
 * files. Many logs share one sync, see {@link LogClosing}.
 */
final class ShardClosing {
  private static final Logger LOG = Loggers.of(ShardClosing.class);

  /**
   * From this number of a shard's logs in one directory on, they share a sync. Fewer logs are
   * quickly synced one by one, and need not wait for other programs' writes to the file system.
   */
  static final int MANY_LOGS = 128;

  private final PartitionTable table;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardDirectories directories;
  private final int manyLogs;

  private record Closing(ShardPartition partition, LogClosing steps) {
    boolean isCurrent() {
      return partition.state().isWhole() && partition.log() == steps.log();
    }
  }

  private record Group(Disk disk, List<Closing> closings) {}

  private interface LastTask {
    Optional<DiskTask> create() throws IOException;
  }

  ShardClosing(
      PartitionTable table,
      ShardWork work,
      ShardFailures failures,
      ShardDirectories directories,
      int manyLogs) {
    this.table = table;
    this.work = work;
    this.failures = failures;
    this.directories = directories;
    this.manyLogs = manyLogs;
  }

  /**
   * @param closed called when each log is durable, or its partition has failed
   */
  void closeAll(Runnable closed) {
    work.runInParallel();
    List<Group> groups = new ArrayList<>();
    for (LogDirectory directory : directories.all()) {
      List<ShardPartition> whole =
          table.partitions().stream()
              .filter(each -> each.state().isWhole() && each.isIn(directory))
              .toList();
      whole.forEach(work::runDiskTasks);
      List<ShardPartition> open = whole.stream().filter(each -> each.log().needsClose()).toList();
      if (open.size() < manyLogs) {
        open.forEach(each -> runLast(each, each.log()::close));
      } else {
        groups.add(new Group(directory.disk(), prepare(open)));
      }
    }
    work.whenIdle(
        () -> {
          groups.forEach(this::syncAndFinish);
          work.whenIdle(closed);
        });
  }

  private List<Closing> prepare(List<ShardPartition> partitions) {
    List<Closing> closings = new ArrayList<>();
    for (ShardPartition partition : partitions) {
      LogClosing steps = partition.log().closeAmongMany();
      if (steps.hasWork()) {
        steps.prepare().forEach(task -> run(partition, task));
        closings.add(new Closing(partition, steps));
      }
    }
    return closings;
  }

  private void syncAndFinish(Group group) {
    List<Closing> ready =
        group.closings().stream()
            .filter(each -> each.isCurrent() && each.partition().diskTasks().isEmpty())
            .toList();
    if (ready.size() < manyLogs) {
      finish(group);
      return;
    }
    List<String> folders = ready.stream().map(each -> each.steps().log().folder()).toList();
    work.write(
        () -> group.disk().syncTogether(folders),
        synced -> {
          if (synced) {
            onSynced(ready, group.disk().reportsErrorsTogether());
          }
          finish(group);
        },
        failure -> {
          LOG.warn("Partitions in {} are synced one by one", group.disk().description(), failure);
          finish(group);
        });
  }

  /**
   * The shared sync can miss a write error. For a log that another replica has, the lost write is
   * then damage: the next start finds it, and the other replica has the records. Every other log
   * syncs its segments too.
   */
  private static void onSynced(List<Closing> closings, boolean reportsErrors) {
    for (Closing closing : closings) {
      closing.steps().onFolderSynced();
      if (reportsErrors && closing.isCurrent() && closing.partition().isCopied()) {
        closing.steps().onErrorsReported();
      }
    }
  }

  private void finish(Group group) {
    for (Closing closing : group.closings()) {
      ShardPartition partition = closing.partition();
      if (closing.isCurrent()) {
        runLast(partition, closing.steps()::finish);
      } else if (partition.state().isWhole()) {
        runLast(partition, partition.log()::close);
      }
    }
  }

  private void runLast(ShardPartition partition, LastTask last) {
    try {
      last.create().ifPresent(task -> run(partition, task));
    } catch (IOException failure) {
      failures.onFailure(partition, failure);
    }
  }

  private void run(ShardPartition partition, DiskTask task) {
    work.doInOrder(partition, task, () -> {}, () -> {});
  }
}
