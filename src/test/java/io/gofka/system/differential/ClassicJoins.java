package io.gofka.system.differential;

import io.gofka.system.process.Await;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Sends JoinGroup requests, and collects the answers that wait for other members. The group's
 * description shows whether a request waits, so no result depends on timing.
 */
final class ClassicJoins {
  private static final String PREPARING = "PreparingRebalance";

  private final Session session;
  private final ObservedGroup group;
  private final Map<String, Supplier<JoinGroupResponseData>> waiting = new LinkedHashMap<>();
  private final Map<String, JoinGroupRequestData> accepted = new HashMap<>();
  private String protocolName = "range";

  ClassicJoins(Session session, ObservedGroup group) {
    this.session = session;
    this.group = group;
  }

  /** Of the last generation. */
  String protocolName() {
    return protocolName;
  }

  Optional<JoinGroupRequestData> lastJoin(String memberId) {
    return Optional.ofNullable(accepted.get(memberId))
        .map(it -> it.duplicate().setMemberId(memberId));
  }

  /** Returns the member id that the coordinator demands for a second request, if any. */
  Optional<String> send(JoinGroupRequestData request, int version, int node) {
    List<ObservedGroup.Member> before = group.members();
    if (group.is(PREPARING)
        && (group.has(request.memberId()) || before.size() >= ObservedGroup.MAX_SIZE)) {
      completeRebalance(); // Nothing would show when this request has arrived.
      return Optional.empty();
    }
    if (group.is("Empty") && !group.pendingIds().equals(List.of(request.memberId()))) {
      Deviation.requireRow("without an initial delay");
      dropPendingIds();
    }
    boolean mayWait = group.is(PREPARING) || (!before.isEmpty() && !group.isConsumerGroup());
    var described = group.describeClassic();
    Session.Connection connection =
        mayWait ? session.newConnection(node) : session.connection(node);
    var answer = connection.send(request, version, JoinGroupResponseData.class);
    if (mayWait) {
      Await.until(
          "JoinGroup has arrived",
          () -> connection.hasAnswer() || !group.describeClassic().equals(described));
      group.refresh();
      if (group.is(PREPARING) && !group.describeClassic().equals(described)) {
        String memberId =
            group.members(it -> !before.contains(it)).stream()
                .map(ObservedGroup.Member::id)
                .findFirst()
                .orElse(request.memberId());
        waiting.put(memberId, answer);
        accepted.put(memberId, request);
        collectAnswers();
        return Optional.empty();
      }
    }
    JoinGroupResponseData joined = answer.get();
    note(request, joined);
    collectAnswers();
    return Optional.of(joined.memberId())
        .filter(id -> joined.errorCode() == Errors.MEMBER_ID_REQUIRED.code());
  }

  private void note(JoinGroupRequestData request, JoinGroupResponseData answer) {
    if (answer.errorCode() == Errors.MEMBER_ID_REQUIRED.code()) {
      session.alias("member", answer.memberId());
      if (!group.isConsumerGroup() || group.members().isEmpty()) {
        group.pendingIds().add(answer.memberId());
      }
    } else if (answer.errorCode() == 0) {
      accepted.put(answer.memberId(), request);
      group.onEpoch(answer.memberId(), answer.generationId());
      group.onJoined(
          answer.generationId(), request.groupInstanceId() != null && request.memberId().isEmpty());
      protocolName = answer.protocolName();
    }
  }

  /** To be called after a request that may have ended a rebalance or removed members. */
  void collectAnswers() {
    group.refresh();
    for (String memberId : List.copyOf(waiting.keySet())) {
      if (!group.is(PREPARING) || !group.has(memberId)) {
        note(accepted.get(memberId), waiting.remove(memberId).get());
      }
    }
  }

  /** The clients with unused ids leave, and all members repeat their last request. */
  void completeRebalance() {
    if (group.is(PREPARING)) {
      dropPendingIds();
      session.asAdministrator(
          () -> group.members(it -> !waiting.containsKey(it.id())).forEach(this::repeatJoin));
      waiting.forEach((memberId, answer) -> note(accepted.get(memberId), answer.get()));
      waiting.clear();
      group.refresh();
    }
  }

  private void dropPendingIds() {
    session.asAdministrator(
        () -> {
          for (String memberId : group.pendingIds()) {
            session.compare(
                group.coordinator(),
                new LeaveGroupRequestData().setGroupId(group.id()).setMemberId(memberId),
                2);
          }
          group.pendingIds().clear();
        });
    group.refresh();
  }

  private void repeatJoin(ObservedGroup.Member member) {
    int version = session.draw().version(ApiKeys.JOIN_GROUP);
    var request =
        lastJoin(member.id())
            .orElseThrow()
            .setGroupInstanceId(version >= 5 ? member.instanceId() : null);
    waiting.put(
        member.id(),
        session
            .newConnection(group.coordinator())
            .send(request, version, JoinGroupResponseData.class));
  }
}
