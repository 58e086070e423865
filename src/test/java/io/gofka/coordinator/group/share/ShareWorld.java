package io.gofka.coordinator.group.share;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateOperation.Delete;
import io.gofka.coordinator.share.state.StateOperation.Initialize;
import io.gofka.coordinator.share.state.StateRequest;
import io.gofka.coordinator.share.state.StateResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/** A group coordinator, and a share coordinator that answers when the test says so. */
final class ShareWorld {
  final CoordinatorDriver driver;
  final Map<PartitionId, ShareState> stored = new HashMap<>();
  private final Map<String, Integer> epochs = new HashMap<>();

  ShareWorld(Map<String, String> settings) {
    driver = new CoordinatorDriver(settings);
  }

  // ---- members

  long send(String memberId, int epoch, String... topics) {
    var client = new Profile.Client(Optional.empty(), Optional.empty(), "client", "/127.0.0.1");
    var heartbeat =
        new ShareHeartbeat(
            GROUP,
            memberId,
            epoch,
            client,
            Optional.of(List.of(topics)).filter(some -> !some.isEmpty()),
            false);
    return driver.request((groups, step, id) -> groups.shares().heartbeat(step, id, heartbeat));
  }

  @SuppressWarnings("unchecked") // The units of share groups are partitions.
  MemberHeartbeat.Answer<PartitionId> answer(long requestId) {
    return driver.answer(requestId, MemberHeartbeat.Answer.class);
  }

  /** Joins, or goes on with the epoch of the member's last answer. */
  MemberHeartbeat.Answer<PartitionId> beat(String memberId, String... topics) {
    var answer = answer(send(memberId, epochs.getOrDefault(memberId, 0), topics));
    epochs.put(memberId, answer.memberEpoch());
    return answer;
  }

  /** The member's partitions once all questions to the share coordinator are answered. */
  Set<PartitionId> settle(String memberId, String... topics) {
    beat(memberId, topics);
    serve();
    return beat(memberId).assigned();
  }

  void leave(String memberId) {
    epochs.remove(memberId);
    answer(send(memberId, Current.LEAVING));
  }

  // ---- administrators

  long alter(Map<PartitionId, Long> startOffsets) {
    return driver.request(
        (groups, step, id) ->
            groups.shares().alterOffsets(step, id, new AlterShareOffsets(GROUP, startOffsets)));
  }

  long delete(UUID... topicIds) {
    return driver.request(
        (groups, step, id) ->
            groups
                .shares()
                .deleteOffsets(step, id, new DeleteShareOffsets(GROUP, Set.of(topicIds))));
  }

  long describeOffsets() {
    return driver.request(
        (groups, step, id) ->
            groups
                .shares()
                .describeOffsets(
                    step, id, new DescribeShareOffsets.Query(GROUP, Optional.empty())));
  }

  DescribeShareGroups.Described describe() {
    return driver.answer(
        driver.request((groups, step, id) -> groups.shares().describe(step, id, GROUP)),
        DescribeShareGroups.Described.class);
  }

  // ---- the share coordinator

  /** The operations of the oldest question. */
  List<StateOperation> asked() {
    return ((StateRequest) driver.questions().get(0)).operations();
  }

  void serveOne() {
    driver.replyTo(0, asked().stream().map(this::apply).toList());
  }

  void serve() {
    while (!driver.questions().isEmpty() && driver.questions().get(0) instanceof StateRequest) {
      serveOne();
    }
  }

  /** By the rules of {@link StateOperation}. */
  StateResult apply(StateOperation operation) {
    PartitionId partition = operation.key().partition();
    ShareState before = stored.getOrDefault(partition, ShareState.NONE);
    StateResult fenced = StateResult.failed(ErrorCode.FENCED_STATE_EPOCH, "");
    if (operation instanceof Initialize initialize) {
      if (initialize.stateEpoch() > before.stateEpoch()) {
        stored.put(
            partition,
            new ShareState(initialize.stateEpoch(), 0, initialize.startOffset(), 0, List.of()));
      }
      return initialize.stateEpoch() < before.stateEpoch() ? fenced : StateResult.DONE;
    }
    if (operation instanceof Delete delete) {
      if (delete.stateEpoch() < before.stateEpoch()) {
        return fenced;
      }
      stored.remove(partition);
      return StateResult.DONE;
    }
    return StateResult.of(before);
  }

  /** Members have consumed up to this offset, and some records after it. */
  void consumed(PartitionId partition, long startOffset, int numComplete) {
    stored.put(
        partition,
        new ShareState(stored.get(partition).stateEpoch(), 0, startOffset, numComplete, List.of()));
  }

  static Set<PartitionId> partitions(UUID topicId, int count) {
    return IntStream.range(0, count)
        .mapToObj(index -> new PartitionId(topicId, index))
        .collect(Collectors.toSet());
  }

  static void assertRefused(ErrorCode expected, Executable request) {
    assertEquals(expected, assertThrows(ApiException.class, request).errorCode());
  }
}
