package io.gofka.coordinator.share.session;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.share.partition.message.ShareMember;
import java.util.List;
import java.util.function.Predicate;

/**
 * What a ShareFetch or ShareAcknowledge request does to its share session.
 *
 * @param connectionId the session ends when the connection of its latest request closes
 * @param epoch {@link #OPEN}, {@link #CLOSE}, or one more than in the previous request
 * @param forgotten are removed after {@code added} are added: a client names a partition in both if
 *     it only acknowledges records of it
 * @param exists whether the broker knows a partition; for any thread
 */
public record SessionRequest(
    ShareMember member,
    long connectionId,
    int epoch,
    List<PartitionId> added,
    List<PartitionId> forgotten,
    Predicate<PartitionId> exists) {
  /** The epoch that begins a session, in place of the member's earlier one. */
  public static final int OPEN = 0;

  /** The epoch that ends a session. */
  public static final int CLOSE = -1;

  public SessionRequest {
    added = List.copyOf(added);
    forgotten = List.copyOf(forgotten);
  }
}
