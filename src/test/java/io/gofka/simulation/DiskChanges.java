package io.gofka.simulation;

import io.gofka.metadata.image.BrokerImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Loses, rolls back and swaps the files of brokers. A running broker is killed first. */
final class DiskChanges {
  enum Kind {
    EMPTY_DISK,
    OLD_DISK,
    SWAPPED_DISKS,
    LOST_FOLDER,
    OLD_FOLDER,
    SWAPPED_FOLDERS,
    LOST_SEGMENT,
    CUT_SEGMENT
  }

  /** A disk's files during or after a run of its broker. */
  private record Backup(Map<String, byte[]> files, int incarnation) {}

  private static final List<Kind> USUAL = List.of(Kind.EMPTY_DISK, Kind.LOST_FOLDER);

  private final LastCopyWorkload workload;
  private final World world;
  private final List<Kind> kinds = new ArrayList<>();
  private final Map<SimulatedBroker, List<Backup>> backups = new HashMap<>();
  private final Map<SimulatedBroker, Backup> coldBackup = new LinkedHashMap<>();

  /** A seed has only some kinds, since changes without a trace excuse the losses of all others. */
  DiskChanges(LastCopyWorkload workload) {
    this.workload = workload;
    this.world = workload.cluster().world();
    for (long left = 1L << world.between(0, 3); left > 0; left--) {
      kinds.add(world.oneOf(world.chance(0.3) ? USUAL : List.of(Kind.values())));
    }
  }

  private Backup copyOf(SimulatedBroker broker) {
    return new Backup(workload.disk(broker).image(), broker.incarnation());
  }

  void takeSnapshot(SimulatedBroker broker) {
    backups.computeIfAbsent(broker, any -> new ArrayList<>()).add(copyOf(broker));
  }

  /**
   * The controllers aren't restored. With their backup, the cluster would start as it does after
   * any clean stop.
   */
  void takeOrRestoreColdBackup() {
    if (coldBackup.isEmpty()) {
      workload.brokers().forEach(broker -> coldBackup.put(broker, copyOf(broker)));
      workload.brokers().forEach(this::takeSnapshot);
    } else if (world.chance(0.5)) {
      world.trace("*** the cold backup is restored");
      workload.count(LastCopyWorkload.Situation.COLD_BACKUP_RESTORED);
      workload.destroy(() -> coldBackup.forEach(this::restore));
    }
  }

  void strike(SimulatedBroker broker) {
    Kind kind = world.oneOf(kinds);
    CopyHistory history = world.oneOf(workload.histories());
    SimulatedBroker other =
        world.oneOf(workload.brokers().stream().filter(each -> each != broker).toList());
    Backup backup = world.oneOf(backups.get(broker));
    broker.trace(
        "*** %s (%s, %s, backup of run %d in run %d)",
        kind, history.logs().folder(), other.name(), backup.incarnation(), broker.incarnation());
    takeSnapshot(broker); // A disk that was taken out may be put in again.
    Map<String, byte[]> own = workload.disk(broker).image();
    Map<String, byte[]> others = workload.disk(other).image();
    workload.destroy(
        () -> {
          switch (kind) {
            case EMPTY_DISK -> replaceDisk(broker, Map.of(), false);
            case OLD_DISK -> restore(broker, backup);
            case SWAPPED_DISKS -> {
              replaceDisk(broker, others, false);
              replaceDisk(other, own, false);
            }
            case LOST_FOLDER -> replaceFolder(broker, history, Map.of());
            case OLD_FOLDER -> replaceFolder(broker, history, backup.files());
            case SWAPPED_FOLDERS -> {
              replaceFolder(broker, history, others);
              replaceFolder(other, history, own);
            }
            case LOST_SEGMENT, CUT_SEGMENT -> damageSegment(broker, history, kind);
          }
        });
  }

  /** What an operator does with a replica that is offline. */
  void removeFolder(SimulatedBroker broker, CopyHistory history) {
    broker.trace("*** the operator removes %s", history.logs().folder());
    workload.destroy(() -> replaceFolder(broker, history, Map.of()));
  }

  private void restore(SimulatedBroker broker, Backup backup) {
    replaceDisk(
        broker, backup.files(), backup.incarnation() < workload.unfencedIncarnation(broker));
  }

  private void replaceDisk(
      SimulatedBroker broker, Map<String, byte[]> files, boolean ofEarlierRun) {
    workload.crash(broker);
    workload.disk(broker).dieAfter(0);
    if (world.chance(0.5)) {
      broker.machine().rebootWith(files);
    } else {
      workload.disk(broker).restore(files);
    }
    BrokerImage known = workload.agreed().image().brokers().get(workload.idOf(broker));
    boolean evident = ofEarlierRun || !known.logDirs().contains(broker.machine().directoryId());
    workload.histories().forEach(history -> history.onFilesChanged(broker, evident));
  }

  private void replaceFolder(
      SimulatedBroker broker, CopyHistory history, Map<String, byte[]> source) {
    workload.crash(broker);
    String prefix = history.logs().folder() + "/";
    Map<String, byte[]> files = workload.disk(broker).image();
    files.keySet().removeIf(name -> name.startsWith(prefix));
    source.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .forEach(name -> files.put(name, source.get(name)));
    workload.disk(broker).restore(files);
    history.onFilesChanged(broker, false);
  }

  private void damageSegment(SimulatedBroker broker, CopyHistory history, Kind kind) {
    List<String> segments = history.logs().segments(workload.disk(broker));
    if (segments.isEmpty()) {
      return;
    }
    String segment = world.oneOf(segments);
    Map<String, byte[]> files = workload.disk(broker).image();
    byte[] content = files.remove(segment);
    broker.trace("*** %s", segment);
    if (kind == Kind.CUT_SEGMENT) {
      files.put(segment, Arrays.copyOf(content, (int) world.between(0, content.length - 1)));
    }
    replaceFolder(broker, history, files);
  }
}
