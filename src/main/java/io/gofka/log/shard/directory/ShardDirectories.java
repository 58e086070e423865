package io.gofka.log.shard.directory;

import io.gofka.log.message.LogDirState;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogDirectory.PartitionFolder;
import io.gofka.log.partition.MoveCount;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.config.CordonedDirs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The log directories from one shard's point of view: chooses one for each new partition, and knows
 * which of them can't be used now. On the shard's thread.
 */
public final class ShardDirectories {
  private final List<LogDirectory> directories;
  private final SortedMap<String, String> offline;
  private final int firstChoice;
  private final Map<String, Unusable> unusable = new HashMap<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private CordonedDirs cordoned = CordonedDirs.NONE;

  /**
   * @param directories the log directories that could be opened, at least one
   * @param offline why the others could not, by name
   * @param firstChoice index of the preferred one among equals; differs between shards, to spread
   *     partitions
   */
  public ShardDirectories(
      List<LogDirectory> directories, SortedMap<String, String> offline, int firstChoice) {
    if (directories.isEmpty()) {
      throw new IllegalArgumentException("no log directory can be used: " + offline);
    }
    this.directories = List.copyOf(directories);
    this.offline = new TreeMap<>(offline);
    this.firstChoice = firstChoice;
  }

  public List<LogDirectory> all() {
    return directories;
  }

  /**
   * Whether all log directories of the node could be opened: only then does a log that was not
   * found not exist.
   */
  public boolean isComplete() {
    return offline.isEmpty();
  }

  public SortedMap<String, String> offline() {
    return offline;
  }

  Optional<LogDirectory> named(String name) {
    return directories.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  public void cordon(CordonedDirs current) {
    cordoned = current;
  }

  public boolean isCordoned(LogDirectory directory) {
    return cordoned.contains(directory.name());
  }

  boolean isKnown(String name) {
    return offline.containsKey(name) || named(name).isPresent();
  }

  public boolean isUsable(LogDirectory directory) {
    return !unusable.containsKey(directory.name());
  }

  /**
   * Why a directory accepts no writes.
   *
   * @param brokenSinceMs monotonic; empty when the disk is only full or read-only
   */
  private record Unusable(String why, OptionalLong brokenSinceMs) {}

  /**
   * True when the directory was usable before.
   *
   * @param broken whether the disk has failed, instead of being full or read-only
   * @param nowMs monotonic
   */
  public boolean becomeUnusable(LogDirectory directory, String why, boolean broken, long nowMs) {
    Unusable before = unusable.get(directory.name());
    OptionalLong brokenSinceMs = OptionalLong.empty();
    if (broken) {
      boolean was = before != null && before.brokenSinceMs().isPresent();
      brokenSinceMs = was ? before.brokenSinceMs() : OptionalLong.of(nowMs);
    }
    unusable.put(directory.name(), new Unusable(why, brokenSinceMs));
    return before == null;
  }

  /**
   * Whether all directories have been broken for at least this long, and none is only full or
   * read-only.
   */
  public boolean areAllBroken(long durationMs, long nowMs) {
    return directories.stream()
        .map(each -> Optional.ofNullable(unusable.get(each.name())))
        .allMatch(
            each ->
                each.isPresent()
                    && each.get().brokenSinceMs().isPresent()
                    && nowMs - each.get().brokenSinceMs().getAsLong() >= durationMs);
  }

  /** True when the directory was unusable before. */
  public boolean becomeUsable(LogDirectory directory) {
    return unusable.remove(directory.name()) != null;
  }

  public boolean isAnyUsable() {
    return directories.stream().anyMatch(this::isUsable);
  }

  /**
   * Chooses the directory with the fewest partitions, as Kafka does; if possible, a usable
   * directory that is not cordoned.
   *
   * @param isFree whether the new folder's name is free in a directory; such directories are
   *     preferred
   */
  public LogDirectory place(Predicate<LogDirectory> isFree) {
    List<LogDirectory> inTurn = new ArrayList<>(directories);
    Collections.rotate(inTurn, -firstChoice);
    return Collections.min( // min returns the first among equals.
        inTurn,
        Comparator.comparing((LogDirectory each) -> !isFree.test(each))
            .thenComparing(each -> !isUsable(each))
            .thenComparing(this::isCordoned)
            .thenComparingInt(this::count));
  }

  private int count(LogDirectory directory) {
    return counts.getOrDefault(directory.name(), 0);
  }

  public void added(LogDirectory directory) {
    counts.merge(directory.name(), 1, Integer::sum);
  }

  void removed(LogDirectory directory) {
    counts.merge(directory.name(), -1, Integer::sum);
  }

  /** A partition's folder and its log directory. */
  public record Place(LogDirectory directory, PartitionFolder folder) {
    @Override
    public String toString() {
      String moves =
          folder.moves() == MoveCount.UNKNOWN
              ? "move count unreadable"
              : "moved " + folder.moves() + " times";
      return folder.name() + " in " + directory.name() + " (" + moves + ")";
    }
  }

  /** The partition folders by name; among folders of the same name, the newest comes first. */
  public Map<String, List<Place>> folders() {
    Map<String, List<Place>> folders = new HashMap<>();
    for (LogDirectory directory : directories) {
      for (PartitionFolder folder : directory.folders()) {
        folders
            .computeIfAbsent(folder.name(), name -> new ArrayList<>(1))
            .add(new Place(directory, folder));
      }
    }
    for (List<Place> places : folders.values()) {
      places.sort((a, b) -> Long.compare(b.folder().moves(), a.folder().moves()));
    }
    return folders;
  }

  /** The state of all log directories. */
  public List<LogDirState> states(Collection<ShardPartition> partitions) {
    List<LogDirState> states = new ArrayList<>();
    for (LogDirectory directory : directories) {
      int all = 0;
      int refused = 0;
      int down = 0;
      for (ShardPartition partition : partitions) {
        if (partition.isIn(directory)) {
          all++;
          refused += partition.state().refusesRecords() ? 1 : 0;
          down += partition.isDown() ? 1 : 0;
        }
      }
      states.add(
          new LogDirState(
              directory.name(),
              Optional.ofNullable(unusable.get(directory.name())).map(Unusable::why),
              all,
              refused,
              down));
    }
    // Partitions whose folder was not found may be in any of the offline directories; they are
    // counted once.
    int missing = (int) partitions.stream().filter(each -> !each.isPlaced()).count();
    for (Map.Entry<String, String> other : offline.entrySet()) {
      states.add(
          new LogDirState(other.getKey(), Optional.of(other.getValue()), missing, 0, missing));
      missing = 0;
    }
    return states;
  }
}
