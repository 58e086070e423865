package io.gofka.log.message;

import io.gofka.common.TopicIdPartition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Asks a shard which of its records are damaged, and how far its scrubs are. Needs no disk.
 *
 * @param topic empty for all topics
 */
public record DescribeDamage(Optional<String> topic) {
  /** A report has at most this many entries in each list. */
  public static final int MAX_LISTED = 1_000;

  /**
   * @param waitingLogs logs whose scrub was asked for with {@link ScrubLogs}, and hasn't ended; and
   *     logs that are being read for {@link GiveUpRecords}
   * @param waitingBytes what these scrubs have yet to read
   * @param damagedLogs all logs with damage, also those beyond {@link #MAX_LISTED}
   * @param damage the ranges that aren't repaired yet, by partition and offset
   * @param unscrubbed logs that are offline, or whose last scrub has failed
   */
  public record Report(
      int waitingLogs,
      long waitingBytes,
      Counts counts,
      int damagedLogs,
      List<Damage> damage,
      List<Unscrubbed> unscrubbed) {

    /** The report of a broker, from the reports of its shards. */
    public static Report ofAll(List<Report> shards) {
      return new Report(
          shards.stream().mapToInt(Report::waitingLogs).sum(),
          shards.stream().mapToLong(Report::waitingBytes).sum(),
          shards.stream().map(Report::counts).reduce(Counts.NONE, Counts::plus),
          shards.stream().mapToInt(Report::damagedLogs).sum(),
          shards.stream()
              .flatMap(shard -> shard.damage().stream())
              .sorted(Comparator.comparing(Damage::partition))
              .limit(MAX_LISTED)
              .toList(),
          shards.stream()
              .flatMap(shard -> shard.unscrubbed().stream())
              .sorted(Comparator.comparing(Unscrubbed::partition))
              .limit(MAX_LISTED)
              .toList());
    }
  }

  /**
   * Since the broker's start.
   *
   * @param scrubbedBytes read by all scrubs
   * @param foundRanges damaged ranges that a read or a scrub has found
   * @param repairedRanges damaged ranges that were replaced by good copies
   * @param givenUpRanges damaged ranges that have become gaps
   */
  public record Counts(
      long scrubbedBytes, long foundRanges, long repairedRanges, long givenUpRanges) {
    public static final Counts NONE = new Counts(0, 0, 0, 0);

    public Counts plus(Counts other) {
      return new Counts(
          scrubbedBytes + other.scrubbedBytes,
          foundRanges + other.foundRanges,
          repairedRanges + other.repairedRanges,
          givenUpRanges + other.givenUpRanges);
    }
  }

  /**
   * Records that this replica can't serve.
   *
   * @param endOffset the offset after the last damaged record
   * @param problem why the segment's last repair has failed, as a sentence; empty during the first
   *     attempt. The broker keeps trying.
   */
  public record Damage(
      TopicIdPartition partition, long startOffset, long endOffset, Optional<String> problem) {}

  /**
   * @param problem a sentence
   * @param damagedOffset present if the log waits unopened for a good copy from this offset on
   */
  public record Unscrubbed(
      TopicIdPartition partition, String problem, OptionalLong damagedOffset) {}
}
