package io.gofka.dashboard.area.figures;

import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.report.ReportedDisk;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.MeasureDirectories;
import io.gofka.log.message.MeasureDirectories.Directory;
import io.gofka.log.message.MeasureDirectories.Used;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Measures the log directories and their disks: the section {@code disks}. */
final class DisksShell implements ReportSource<Map<String, ReportedDisk>> {
  private static final long EVERY_MS = 5_000;

  private final Vertx vertx;
  private final ShardsShell shards;

  DisksShell(Vertx vertx, ShardsShell shards) {
    this.vertx = vertx;
    this.shards = shards;
  }

  private record Use(long bytes, boolean offline) {
    Use plus(Use other) {
      return new Use(bytes + other.bytes, offline || other.offline);
    }
  }

  @Override
  public Section<Map<String, ReportedDisk>> section() {
    return ReportedDisk.SECTION;
  }

  @Override
  public long everyMs() {
    return EVERY_MS;
  }

  @Override
  public Future<Map<String, ReportedDisk>> read(JsonObject interest) {
    return shards
        .ask(LogAddresses.LOG_MEASURE_DIRECTORIES, new MeasureDirectories())
        .map(DisksShell::byPath)
        .compose(used -> vertx.executeBlocking(() -> withDisks(used), false));
  }

  private static Map<String, Use> byPath(List<Used> shards) {
    Map<String, Use> used = new TreeMap<>();
    for (Used shard : shards) {
      for (Directory directory : shard.directories()) {
        used.merge(
            directory.path(), new Use(directory.sizeBytes(), directory.offline()), Use::plus);
      }
    }
    return used;
  }

  /** Blocks, for as long as the disks need. */
  private static Map<String, ReportedDisk> withDisks(Map<String, Use> used) {
    Map<String, ReportedDisk> disks = new TreeMap<>();
    used.forEach((path, use) -> disks.put(path, withDisk(path, use)));
    return disks;
  }

  private static ReportedDisk withDisk(String path, Use use) {
    try {
      FileStore store = Files.getFileStore(Path.of(path));
      return new ReportedDisk(
          use.bytes(), use.offline(), store.getTotalSpace(), store.getUsableSpace());
    } catch (IOException broken) {
      return new ReportedDisk(use.bytes(), use.offline(), 0, 0);
    }
  }
}
