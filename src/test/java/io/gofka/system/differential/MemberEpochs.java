package io.gofka.system.differential;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/** Tells from heartbeats and their answers which older epochs a member may still use. */
final class MemberEpochs {
  private static final String MISSED = "has missed several responses";

  static final Deviation MISSED_RESPONSES =
      Deviation.inState(
          MISSED,
          it ->
              it.isExpected(MISSED)
                  && it.isError(it.exchange().api(), Errors.FENCED_MEMBER_EPOCH, Errors.NONE));

  /** The member's last change of its epoch. */
  private record Change(int from, int to) {}

  private final Session session;
  private final Map<Object, Change> changes = new HashMap<>();

  MemberEpochs(Session session) {
    this.session = session;
  }

  /**
   * @param received 0 for a refused heartbeat
   */
  void onHeartbeat(Object member, int sent, boolean reportsAssignment, int received) {
    Change last = changes.get(member);
    if (received < 0) {
      changes.remove(member);
    } else if (last == null) {
      if (received > 0) {
        changes.put(member, new Change(received, received));
      }
    } else if (received > last.to) {
      changes.put(member, new Change(sent > 0 ? sent : last.to, received));
    } else if (reportsAssignment && sent >= last.from && sent < last.to) {
      session.expect(MISSED);
    }
  }
}
