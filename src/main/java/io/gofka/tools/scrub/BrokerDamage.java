package io.gofka.tools.scrub;

import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.DescribeDamageResponse;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * What a broker has told about its damaged records and its scrubs.
 *
 * @param incarnationId changes with each start of the broker
 * @param waitingReplicas whose requested scrub hasn't ended
 * @param waitingBytes what these scrubs have yet to read
 * @param counts since the broker's start, unless {@link ScrubProgress} has returned the report
 * @param damagedReplicas also the replicas that {@code ranges} has no room for
 */
public record BrokerDamage(
    int brokerId,
    UUID incarnationId,
    int waitingReplicas,
    long waitingBytes,
    Totals counts,
    int damagedReplicas,
    List<DamagedRange> ranges,
    List<UnscrubbedReplica> unscrubbed) {

  /** What scrubs have read, and how many damaged ranges were found and repaired. */
  public record Totals(long scrubbedBytes, long foundRanges, long repairedRanges) {}

  /**
   * A replica that is offline, or whose last scrub has failed.
   *
   * @param problem a sentence
   * @param damagedOffset present if the replica waits for a good copy from this offset on
   */
  public record UnscrubbedReplica(
      int brokerId, TopicPartition partition, String problem, OptionalLong damagedOffset) {
    public String sentence() {
      return partition + " on broker " + brokerId + " isn't scrubbed. " + problem;
    }
  }

  public static BrokerDamage of(int brokerId, DescribeDamageResponse answer) {
    return new BrokerDamage(
        brokerId,
        answer.incarnationId(),
        answer.waitingReplicas(),
        answer.waitingBytes(),
        new Totals(answer.scrubbedBytes(), answer.foundRanges(), answer.repairedRanges()),
        answer.damagedReplicas(),
        answer.damage().stream()
            .map(
                it ->
                    new DamagedRange(
                        brokerId,
                        new TopicPartition(it.topic(), it.partition()),
                        it.startOffset(),
                        it.endOffset(),
                        Optional.ofNullable(it.problem())))
            .toList(),
        answer.unscrubbed().stream()
            .map(
                it ->
                    new UnscrubbedReplica(
                        brokerId,
                        new TopicPartition(it.topic(), it.partition()),
                        it.problem(),
                        it.damagedOffset() < 0
                            ? OptionalLong.empty()
                            : OptionalLong.of(it.damagedOffset())))
            .toList());
  }

  /** The replicas that can't be opened without a good copy. */
  public List<UnscrubbedReplica> waitingAtDamage() {
    return unscrubbed.stream().filter(it -> it.damagedOffset().isPresent()).toList();
  }

  /** The number of ranges whose first repair has no outcome yet. */
  public long repairingRanges() {
    return ranges.stream().filter(range -> range.problem().isEmpty()).count();
  }

  boolean isBusy() {
    return waitingReplicas > 0 || repairingRanges() > 0;
  }

  /** Counts only what has happened after an earlier report of the same process. */
  BrokerDamage since(BrokerDamage earlier) {
    return new BrokerDamage(
        brokerId,
        incarnationId,
        waitingReplicas,
        waitingBytes,
        new Totals(
            counts.scrubbedBytes() - earlier.counts.scrubbedBytes(),
            counts.foundRanges() - earlier.counts.foundRanges(),
            counts.repairedRanges() - earlier.counts.repairedRanges()),
        damagedReplicas,
        ranges,
        unscrubbed);
  }
}
