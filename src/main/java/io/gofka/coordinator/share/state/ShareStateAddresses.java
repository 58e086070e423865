package io.gofka.coordinator.share.state;

import io.gofka.platform.bus.Address;
import java.util.List;

/** The addresses of the share coordinator. */
public final class ShareStateAddresses {
  /**
   * Initializes, reads, writes or deletes the state of share partitions, wherever their
   * coordinators are; creates {@code __share_group_state} if it is missing. Answered by
   * ShareStateRouterVerticle, when all operations have a result. Operations of concurrent requests
   * are gathered into common calls and appends, so callers need not wait for each other.
   *
   * <p>The router repeats an operation while its coordinator is unknown, moving, loading or silent,
   * for up to 15 seconds. Errors in the results:
   *
   * <ul>
   *   <li>NONE: the change is committed, or what was read is committed and current.
   *   <li>COORDINATOR_NOT_AVAILABLE: the time is over, or too many operations wait. <b>The outcome
   *       is unknown</b>, and the operation may even take effect later. The caller may send it
   *       again at any time. A failure of the whole request and UNKNOWN_SERVER_ERROR mean the same.
   *   <li>INVALID_REQUEST: <b>certainly not written</b>; repeating is useless.
   *   <li>FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH, GROUP_ID_NOT_FOUND, MESSAGE_TOO_LARGE (see
   *       {@link io.gofka.coordinator.share.state.StateOperation}), and UNKNOWN_TOPIC_OR_PARTITION
   *       when the topic is deleted: <b>refused</b>; repeating is useless. The last attempt has
   *       changed nothing. An earlier attempt whose answer was lost may have been written before
   *       the fence; then the next leader has read it.
   * </ul>
   */
  public static final Address<StateRequest, List<StateResult>> SHARE_STATE =
      new Address<>("share-state.anywhere");

  /**
   * The same for share partitions that this broker coordinates, with one attempt. Answered by
   * ShareCoordinatorVerticle. Errors in the results: those above; NOT_COORDINATOR and
   * COORDINATOR_LOAD_IN_PROGRESS, with which the outcome is unknown too.
   */
  public static final Address<StateRequest, List<StateResult>> SHARE_STATE_HERE =
      new Address<>("share-state.here");

  private ShareStateAddresses() {}
}
