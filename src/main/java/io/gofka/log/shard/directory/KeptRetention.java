package io.gofka.log.shard.directory;

import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.aside.FolderAge;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * Applies each topic's time retention to its kept folders. A folder goes as a whole, when its
 * newest record is too old. Each process reads a folder only once. On the shard's thread.
 */
final class KeptRetention {
  private static final Logger LOG = Loggers.of(ShardFolders.class);

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardDirectories directories;
  private final ShardFolders folders;

  /** By the name of the log directory. */
  private final Map<String, Watched> watched = new HashMap<>();

  private record Dated(TopicIdPartition partition, FolderAge age) {}

  /** The kept folders of one log directory. */
  private static final class Watched {
    /** Also the folders of other shards, and the folders that are being read. */
    final Set<String> seen = new HashSet<>();

    final Map<String, Dated> own = new TreeMap<>();
    boolean isOutdated;
    boolean isListing;
  }

  KeptRetention(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardDirectories directories,
      ShardFolders folders) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.directories = directories;
    this.folders = folders;
  }

  void enforce() {
    if (table.isStopping()) {
      return;
    }
    boolean hasNews = folders.mayHaveNewKept();
    if (hasNews) {
      folders.onKeptListed();
    }
    for (LogDirectory directory : directories.all()) {
      Watched kept = watched.computeIfAbsent(directory.name(), name -> new Watched());
      // A person may delete a folder at any time.
      kept.isOutdated |= hasNews || !kept.own.isEmpty();
      if (kept.isOutdated && !kept.isListing) {
        list(directory, kept);
      }
    }
  }

  private void list(LogDirectory directory, Watched kept) {
    kept.isOutdated = false;
    kept.isListing = true;
    work.inOrder(
        () ->
            directory.disk().list(Disk.ROOT).stream()
                .filter(name -> name.endsWith(LogDirectory.STRAY_SUFFIX))
                .toList(),
        names -> {
          kept.isListing = false;
          onListed(directory, kept, names);
        },
        failure -> {
          LOG.debug("Failed to list {}", directory.name(), failure);
          kept.isListing = false;
          kept.isOutdated = true;
        });
  }

  private void onListed(LogDirectory directory, Watched kept, List<String> names) {
    kept.seen.retainAll(Set.copyOf(names));
    kept.own.keySet().retainAll(kept.seen);
    for (String name : names) {
      if (kept.seen.add(name)) {
        read(directory, kept, name);
      } else if (kept.own.containsKey(name)) {
        maybeDelete(directory, kept, name);
      }
    }
  }

  /** A segment without an index is read as a whole, for which no partition should wait. */
  private void read(LogDirectory directory, Watched kept, String name) {
    if (table.isStopping()) {
      return;
    }
    loop.work(
        ShardPools.REMOVAL,
        () -> dateIfOwn(directory.disk(), name),
        found ->
            found.ifPresent(
                dated -> {
                  kept.own.put(name, dated);
                  maybeDelete(directory, kept, name);
                }),
        failure -> {
          LOG.debug("Failed to read {} in {}", name, directory.name(), failure);
          kept.seen.remove(name);
          kept.isOutdated = true;
        });
  }

  private Optional<Dated> dateIfOwn(Disk disk, String name) throws IOException {
    Optional<SetAsideFolder> folder =
        SetAsideFolder.read(disk, name).filter(found -> table.covers(found.note().partition()));
    return folder.isPresent()
        ? Optional.of(new Dated(folder.get().note().partition(), FolderAge.of(disk, folder.get())))
        : Optional.empty();
  }

  private void maybeDelete(LogDirectory directory, Watched kept, String name) {
    Dated folder = kept.own.get(name);
    // A topic of the same name may be another topic.
    if (table.isStopping()
        || !table.hasCurrentSettings()
        || SetAsideRules.stateOf(table.image(), folder.partition()).isEmpty()) {
      return;
    }
    LogConfig config = table.configOf(folder.partition().topic());
    long newestMs = folder.age().newestMs(config.moves());
    if (SetAsideRules.isPastRetention(config, newestMs, loop.timestampMs())) {
      LOG.info(
          "{} in {} is deleted: all its records are older than retention.ms={}",
          name,
          directory.name(),
          config.retentionMs());
      kept.own.remove(name);
      folders.remove(directory, name, 1);
    }
  }
}
