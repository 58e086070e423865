package io.gofka.streams.access;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.task.InputOffset;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/** The transactions of an instance, one after the other. */
public interface Commits {
  /** Ends the transaction that this id has left open, in this process or an earlier one. */
  Future<Void> initialize();

  /**
   * One transaction: writes the records, each to its partition and in their order; when all are
   * acknowledged, adds the offsets as the member's; commits.
   *
   * <p>After a failure, the outcome is unknown until {@link #initialize} has succeeded. It is
   * {@code Unavailable} when the instance may go on, also when the transaction has timed out or the
   * member has lost its partitions; then its code is that of the broker, if there is one. A round
   * of the group in which the member keeps these partitions is no failure.
   *
   * @return the offset of the last record in each partition that was written
   */
  Future<Map<TopicPartition, Long>> commit(
      List<EncodedRecord> records, Map<TopicPartition, InputOffset> offsets);
}
