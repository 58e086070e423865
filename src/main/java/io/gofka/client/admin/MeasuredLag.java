package io.gofka.client.admin;

import io.gofka.client.GroupLag;
import io.gofka.client.TopicPartition;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.Set;

/**
 * A group's lag as far as it can be measured now.
 *
 * @param withoutAge partitions whose leaders can't read the group's next record, as when a bucket
 *     fails. Their records are counted, but the times of {@code lag} leave them out
 */
public record MeasuredLag(GroupLag lag, Set<TopicPartition> withoutAge) {
  public MeasuredLag {
    withoutAge = Set.copyOf(withoutAge);
  }

  /**
   * @throws ApiException KAFKA_STORAGE_ERROR if an age is missing
   */
  GroupLag complete() {
    if (!withoutAge.isEmpty()) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR,
          "the leader of " + withoutAge.iterator().next() + " can't read the group's next record");
    }
    return lag;
  }
}
