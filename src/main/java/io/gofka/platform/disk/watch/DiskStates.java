package io.gofka.platform.disk.watch;

import io.gofka.common.DiskHealth;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The health of a node's disks.
 *
 * @param byDirectory by the path of the data directory and of each log directory
 * @param dataDirectory the path of the directory that has the metadata
 */
public record DiskStates(SortedMap<String, DiskHealth> byDirectory, String dataDirectory) {
  /** Of a node whose disks aren't probed. */
  public static final DiskStates NONE = new DiskStates(new TreeMap<>(), "");

  public DiskStates {
    byDirectory = Collections.unmodifiableSortedMap(new TreeMap<>(byDirectory));
  }

  public DiskHealth of(String directory) {
    return byDirectory.getOrDefault(directory, DiskHealth.UNKNOWN);
  }

  /** A log shard serves all directories, so a single stalled disk can stop all partitions. */
  public DiskHealth worst() {
    return byDirectory.values().stream().max(Comparator.naturalOrder()).orElse(DiskHealth.UNKNOWN);
  }

  /** Names the worst disk and its state, as a clause. There must be a directory. */
  public String describeWorst() {
    var worst = Collections.max(byDirectory.entrySet(), Map.Entry.comparingByValue());
    return "the disk of " + worst.getKey() + " " + worst.getValue().predicate();
  }

  /** The changes that people are told: a stall begins, changes its kind, or ends. */
  public SortedMap<String, DiskHealth> newsSince(DiskStates before) {
    SortedMap<String, DiskHealth> news = new TreeMap<>();
    byDirectory.forEach(
        (directory, now) -> {
          DiskHealth was = before.of(directory);
          if (now != was && (now.isStalledOrRecovering() || was.isStalledOrRecovering())) {
            news.put(directory, now);
          }
        });
    return news;
  }
}
