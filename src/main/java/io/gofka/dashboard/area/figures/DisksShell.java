package io.gofka.dashboard.area.figures;

import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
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
final class DisksShell implements ReportSource<JsonObject> {
  static final Section<JsonObject> SECTION = new Section<>("disks") {};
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
  public Section<JsonObject> section() {
    return SECTION;
  }

  @Override
  public long everyMs() {
    return EVERY_MS;
  }

  @Override
  public Future<JsonObject> read(JsonObject interest) {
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
  private static JsonObject withDisks(Map<String, Use> used) {
    JsonObject disks = new JsonObject();
    used.forEach(
        (path, use) -> {
          JsonObject disk = new JsonObject().put("used", use.bytes()).put("offline", use.offline());
          try {
            FileStore store = Files.getFileStore(Path.of(path));
            disk.put("size", store.getTotalSpace()).put("free", store.getUsableSpace());
          } catch (IOException broken) {
            disk.put("size", 0).put("free", 0);
          }
          disks.put(path, disk);
        });
    return disks;
  }
}
