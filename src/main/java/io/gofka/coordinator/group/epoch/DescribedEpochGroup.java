package io.gofka.coordinator.group.epoch;

import io.gofka.common.ErrorCode;
import java.util.Set;

/** What the descriptions of consumer, share and streams groups have in common. */
public interface DescribedEpochGroup {
  String groupId();

  /** With an error, only the id and the message are set. */
  ErrorCode error();

  /** Empty unless there is an error. */
  String errorMessage();

  /**
   * @param <P> its profile
   * @param <U> what is assigned
   */
  record DescribedMember<P, U>(
      String memberId, int memberEpoch, P profile, Set<U> assigned, Set<U> target) {}
}
