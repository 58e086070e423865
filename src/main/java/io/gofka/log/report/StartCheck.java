package io.gofka.log.report;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.report.RunFile.Replica;
import io.gofka.log.report.RunFile.State;
import io.gofka.metadata.image.BrokerImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Judges the replicas of a starting broker by the {@link RunFile}s of its last run. Pure. */
public final class StartCheck {
  /** Whether a replica still has the records that it has acknowledged. */
  public enum Verdict {
    WHOLE,
    /** It may lack an unsynced end, or it can't be read. */
    DOUBTFUL,
    /** It may lack any record. */
    LOST
  }

  /**
   * A log as it was opened.
   *
   * @param directory with its folder; empty if it has no folder
   * @param lastEpoch of its last record, -1 for none
   * @param highWatermark from the checkpoint in Kafka's format, which every release writes
   * @param hasCutDamage whether recovery has cut off more than a killed process leaves
   * @param isReplayed whether the journal was whole, and the log has reached its last entry
   */
  public record Opened(
      Optional<String> directory,
      long endOffset,
      int lastEpoch,
      long highWatermark,
      boolean hasCutDamage,
      boolean isReplayed) {}

  private final BrokerImage broker;
  private final Optional<String> bootId;
  private final Map<String, Map<RunFile.Name, RunFile>> files;

  /**
   * @param broker with the registration of the starting process
   * @param files of each usable log directory
   */
  public StartCheck(
      BrokerImage broker, Optional<String> bootId, Map<String, Map<RunFile.Name, RunFile>> files) {
    this.broker = broker;
    this.bootId = bootId;
    this.files = files;
  }

  /**
   * @param stoppedCleanly whether the controller has seen that all directories are from a
   *     controlled shutdown
   */
  public Verdict judge(TopicIdPartition partition, Opened log, boolean stoppedCleanly) {
    // A missing folder may have been in any directory.
    Collection<String> searched = log.directory().map(Set::of).orElse(files.keySet());
    List<RunFile> current = currentFiles(searched, partition);
    Optional<Replica> noted = noted(current, partition).map(replica -> asFound(replica, log));
    boolean lacksFolder = log.directory().isEmpty();
    // Recovery refuses to cut synced records. The noted offset of other records lags.
    boolean isSynced =
        noted
            .filter(replica -> replica.state() == State.SYNCED || replica.state() == State.CLOSED)
            .isPresent();
    boolean isShort =
        (log.hasCutDamage() && !isSynced)
            || noted
                .map(replica -> log.endOffset() < replica.offset())
                .orElse(log.endOffset() < log.highWatermark());
    Verdict verdict =
        stoppedCleanly ? Verdict.WHOLE : judgeStop(current, noted, searched.size(), lacksFolder);
    if (noted.filter(replica -> hasOtherEpoch(log, replica)).isPresent()) {
      return Verdict.LOST; // No CRC covers the last batch's epoch, by which elections compare logs.
    }
    // A power failure explains a short log.
    return isShort && (lacksFolder || verdict == Verdict.WHOLE) ? Verdict.LOST : verdict;
  }

  /** Without its journal, a log has kept its records only if the page cache has. */
  private static Replica asFound(Replica noted, Opened log) {
    return noted.state() == State.JOURNALED && log.isReplayed()
        ? new Replica(State.SYNCED, noted.offset(), noted.lastEpoch())
        : noted;
  }

  private Verdict judgeStop(
      List<RunFile> current, Optional<Replica> noted, int searched, boolean lacksFolder) {
    if (broker.lastServed().isEmpty()) {
      return Verdict.DOUBTFUL;
    }
    boolean lacksDirectory =
        current.size() < searched || (lacksFolder && current.get(0).directories() > files.size());
    if (noted.isEmpty() && lacksDirectory) {
      return Verdict.LOST;
    }
    return switch (noted.map(Replica::state).orElse(State.CACHED)) {
      case CLOSED, SYNCED -> Verdict.WHOLE;
      case CACHED, JOURNALED ->
          bootId.isPresent() && current.stream().allMatch(file -> file.bootId().equals(bootId))
              ? Verdict.WHOLE
              : Verdict.DOUBTFUL;
      case FAILED -> Verdict.DOUBTFUL;
    };
  }

  /** What the last run has noted of a replica. */
  public Optional<Replica> noted(TopicIdPartition partition) {
    return noted(currentFiles(files.keySet(), partition), partition);
  }

  private static Optional<Replica> noted(List<RunFile> current, TopicIdPartition partition) {
    return current.stream()
        .flatMap(file -> Stream.ofNullable(file.replicas().get(partition)))
        .max(Comparator.comparingLong(Replica::offset));
  }

  /** False for a file of another broker, and for a file that a later run would have replaced. */
  public boolean isCurrent(RunFile file) {
    return file.brokerId() == broker.id()
        && broker.lastServed().filter(last -> !file.run().isBefore(last)).isPresent();
  }

  private static boolean hasOtherEpoch(Opened log, Replica noted) {
    return (noted.isEnd() || log.endOffset() == noted.offset())
        && Math.min(log.lastEpoch(), noted.lastEpoch()) >= 0
        && log.lastEpoch() != noted.lastEpoch();
  }

  /** At most one file for each directory. */
  private List<RunFile> currentFiles(Collection<String> directories, TopicIdPartition partition) {
    List<RunFile> current = new ArrayList<>();
    for (String directory : directories) {
      files.get(directory).entrySet().stream()
          .filter(file -> file.getKey().covers(partition))
          .map(Map.Entry::getValue)
          .filter(this::isCurrent)
          .max(Comparator.comparingLong(file -> file.run().epoch()))
          .ifPresent(current::add);
    }
    return current;
  }
}
