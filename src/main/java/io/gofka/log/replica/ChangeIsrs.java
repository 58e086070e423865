package io.gofka.log.replica;

import java.util.List;

/**
 * ISR changes that this broker's leaders propose to the active controller, under the broker's
 * current epoch.
 *
 * <p>Answered with one error code for each change, in the same order. NONE: committed.
 * INVALID_UPDATE_VERSION, FENCED_LEADER_EPOCH and NEW_LEADER_ELECTED: the controller's state is
 * newer than the leader's; the leader receives it with the next image. Any other code: the change
 * was not made and this request will never make it. If the request fails without an answer, the
 * change may or may not have been made, or may still be made later.
 */
public record ChangeIsrs(List<IsrChange> changes) {
  public ChangeIsrs {
    changes = List.copyOf(changes);
  }
}
