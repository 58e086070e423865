package io.gofka.log.report;

import io.gofka.common.TopicIdPartition;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the {@link RunFile}s of a log directory tell the opening of a damaged log. The first
 * question reads the files, so later answers are about the same run. For one worker.
 */
public final class LastRun {
  private final Disk disk;
  private final RunFile.Name name;
  private final Supplier<Optional<String>> bootId;
  private Optional<Map<RunFile.Name, RunFile>> files = Optional.empty();

  public LastRun(Disk disk, RunFile.Name name, Supplier<Optional<String>> bootId) {
    this.disk = disk;
    this.name = name;
    this.bootId = bootId;
  }

  /** A run writes its file after it has opened its logs, and so has cut off their torn writes. */
  public boolean wasInThisBoot(TopicIdPartition partition) {
    Optional<String> now = bootId.get();
    return now.isPresent() && filesOf(partition).anyMatch(file -> file.bootId().equals(now));
  }

  public boolean hasNotedEpoch(TopicIdPartition partition, int leaderEpoch) {
    return filesOf(partition)
        .flatMap(file -> Stream.ofNullable(file.replicas().get(partition)))
        .anyMatch(replica -> replica.lastEpoch() == leaderEpoch);
  }

  private Stream<RunFile> filesOf(TopicIdPartition partition) {
    if (files.isEmpty()) {
      try {
        files = Optional.of(RunFile.readAll(disk, name));
      } catch (IOException unreadable) {
        files = Optional.of(Map.of()); // The check of the start warns of that.
      }
    }
    return files.get().entrySet().stream()
        .filter(file -> file.getKey().covers(partition))
        .map(Map.Entry::getValue);
  }
}
