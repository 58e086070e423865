package io.gofka.simulation;

import io.gofka.common.Uuids;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.MemoryDisk;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Judges the price of kept folders, by the disks. Each kept folder raises an alert.
 *
 * <ol>
 *   <li>An ordinary day leaves no kept folder.
 *   <li>No kept folder lasts whose records are all past their topic's time retention.
 *   <li>No kept folder goes before that.
 * </ol>
 */
final class KeptFolders {
  /**
   * @param newestMs of its readable records
   * @param isLegible whether the broker can know its topic, and the time of each record
   */
  record Folder(SimulatedBroker broker, String name, OptionalLong newestMs, boolean isLegible) {
    boolean isPast(long retentionMs) {
      return newestMs.orElse(0) < broker.timestampMs() - retentionMs;
    }

    @Override
    public String toString() {
      return "%s on %s, with records up to %s at %d"
          .formatted(name, broker.name(), newestMs, broker.timestampMs());
    }
  }

  private final LastCopyWorkload workload;

  KeptFolders(LastCopyWorkload workload) {
    this.workload = workload;
  }

  List<Folder> all() {
    List<Folder> all = new ArrayList<>();
    for (SimulatedBroker broker : workload.brokers()) {
      MemoryDisk disk = workload.disk(broker);
      for (CopyHistory history : workload.histories()) {
        for (String name : disk.list(Disk.ROOT)) {
          if (name.startsWith(history.logs().folder() + ".") && name.endsWith("-stray")) {
            boolean isLegible =
                history.logs().isWhole(disk, name) && namesTopic(disk, name, history);
            all.add(new Folder(broker, name, history.logs().newestMs(disk, name), isLegible));
          }
        }
      }
    }
    return all;
  }

  private static boolean namesTopic(MemoryDisk disk, String folder, CopyHistory history) {
    return disk.read(LogFiles.in(folder, SetAsideNote.FILE), Integer.MAX_VALUE)
        .map(note -> new String(note, StandardCharsets.UTF_8))
        .filter(note -> note.contains(Uuids.toBase64(history.id().topicId())))
        .filter(note -> note.endsWith("\n") && !note.contains("\0"))
        .isPresent();
  }

  void requireNoneBut(List<Folder> before, String day) {
    for (Folder folder : all()) {
      if (before.stream().noneMatch(known -> known.name().equals(folder.name()))) {
        throw new Violation("an ordinary day leaves no kept folder", day + ": " + folder);
      }
    }
  }

  Optional<String> pastRetention(long retentionMs) {
    return all().stream()
        .filter(folder -> folder.isLegible() && folder.newestMs().isPresent())
        .filter(folder -> folder.isPast(retentionMs))
        .map(Folder::toString)
        .findFirst();
  }

  void requireStillKept(List<Folder> before, long retentionMs) {
    for (Folder folder : before) {
      if (!workload.disk(folder.broker()).isFolder(folder.name()) && !folder.isPast(retentionMs)) {
        throw new Violation(
            "a kept folder stays while the retention keeps any of its records", folder.toString());
      }
    }
  }
}
