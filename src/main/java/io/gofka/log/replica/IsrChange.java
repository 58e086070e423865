package io.gofka.log.replica;

import io.gofka.metadata.image.LeaderRecoveryState;
import java.util.List;
import java.util.UUID;

/**
 * The ISR that a leader proposes for one partition.
 *
 * @param leaderEpoch of the proposing leader
 * @param partitionEpoch that the proposal is based on
 */
public record IsrChange(
    UUID topicId,
    int partition,
    int leaderEpoch,
    int partitionEpoch,
    List<InSync> isr,
    LeaderRecoveryState leaderRecoveryState) {
  /**
   * @param brokerEpoch of the process that is in sync; another process of the same broker is not
   *     (KIP-903)
   */
  public record InSync(int brokerId, long brokerEpoch) {}

  public IsrChange {
    isr = List.copyOf(isr);
  }
}
