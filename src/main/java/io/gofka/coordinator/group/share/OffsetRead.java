package io.gofka.coordinator.group.share;

import static io.gofka.coordinator.group.share.DescribeShareOffsets.UNKNOWN;

import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.share.DescribeShareOffsets.Offset;
import io.gofka.coordinator.group.share.DescribeShareOffsets.Query;
import io.gofka.coordinator.group.share.DescribeShareOffsets.Result;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.runtime.Step;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.ShareStateAddresses;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateOperation.ReadSummary;
import io.gofka.coordinator.share.state.StateRequest;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.log.message.FindEndOffsets;
import io.gofka.log.message.FindEndOffsets.EndOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Answers one query of {@link DescribeShareOffsets}: reads the start offsets from the share
 * coordinator, and then the end offsets from the partitions' leaders. In this order, so that no end
 * is older than its start.
 */
final class OffsetRead {
  private final long requestId;
  private final String groupId;
  private final SortedMap<TopicIdPartition, StateResult> states = new TreeMap<>();
  private final List<TopicIdPartition> initialized = new ArrayList<>();

  /**
   * Only what the group has recorded is read: a delayed request may have left state behind that the
   * group will never use.
   */
  OffsetRead(long requestId, Query query, StatePartitions partitions) {
    this.requestId = requestId;
    this.groupId = query.groupId();
    partitions
        .topics()
        .forEach(
            (topicId, topic) -> {
              Function<Integer, Optional<TopicIdPartition>> wanted =
                  index ->
                      Optional.of(new TopicIdPartition(topicId, topic.name(), index))
                          .filter(one -> isWanted(query, one));
              topic.initialized().forEach(index -> wanted.apply(index).ifPresent(initialized::add));
              topic
                  .initializing()
                  .forEach(
                      (index, offset) ->
                          wanted.apply(index).ifPresent(one -> states.put(one, upcoming(offset))));
            });
  }

  private static boolean isWanted(Query query, TopicIdPartition partition) {
    return query.partitions().map(some -> some.contains(id(partition))).orElse(true);
  }

  private static PartitionId id(TopicIdPartition partition) {
    return new PartitionId(partition.topicId(), partition.partition());
  }

  /** No member gets the partition before it has this start offset. */
  private static StateResult upcoming(long startOffset) {
    return StateResult.of(new ShareState(UNKNOWN, UNKNOWN, startOffset, 0, List.of()));
  }

  void begin(Step<GroupRecord> step) {
    step.checkRoom();
    step.limitWait(requestId, new Result(groupId, ErrorCode.COORDINATOR_NOT_AVAILABLE, List.of()));
    step.commit(List.of(), later -> readStates(later, 0));
  }

  private void readStates(Step<GroupRecord> step, int from) {
    if (from == initialized.size()) {
      readEnds(step);
      return;
    }
    int to = Math.min(initialized.size(), from + StateRounds.MAX_OPERATIONS);
    List<TopicIdPartition> some = initialized.subList(from, to);
    List<StateOperation> reads =
        some.stream()
            .<StateOperation>map(one -> new ReadSummary(new ShareKey(groupId, id(one))))
            .toList();
    step.ask(
        ShareStateAddresses.SHARE_STATE,
        new StateRequest(reads),
        new Answers<>(
            error -> Collections.nCopies(some.size(), StateResult.failed(error, "")),
            (later, results) -> {
              for (int i = 0; i < some.size(); i++) {
                states.put(some.get(i), results.get(i));
              }
              readStates(later, to);
            }));
  }

  private void readEnds(Step<GroupRecord> step) {
    List<PartitionId> started =
        states.entrySet().stream()
            .filter(one -> hasStart(one.getValue()))
            .map(one -> id(one.getKey()))
            .toList();
    if (started.isEmpty()) {
      answer(step, List.of());
      return;
    }
    step.ask(
        GroupAddresses.END_OFFSETS,
        new FindEndOffsets(started),
        new Answers<>(
            error -> Collections.nCopies(started.size(), EndOffset.failed(error)), this::answer));
  }

  private static boolean hasStart(StateResult result) {
    return result.state().startOffset() >= 0;
  }

  private void answer(Step<GroupRecord> step, List<EndOffset> ends) {
    Iterator<EndOffset> nextEnd = ends.iterator();
    List<Offset> offsets = new ArrayList<>();
    states.forEach(
        (partition, result) ->
            offsets.add(
                hasStart(result)
                    ? withLag(partition, result.state(), nextEnd.next())
                    : new Offset(
                        partition,
                        result.error(),
                        UNKNOWN,
                        result.state().leaderEpoch(),
                        UNKNOWN)));
    step.answerUnlessLate(requestId, new Result(groupId, ErrorCode.NONE, offsets));
  }

  private static Offset withLag(TopicIdPartition partition, ShareState state, EndOffset end) {
    long done = state.startOffset() + Math.max(0, state.deliveryCompleteCount());
    long lag = end.error() == ErrorCode.NONE ? Math.max(0, end.offset() - done) : UNKNOWN;
    return new Offset(partition, end.error(), state.startOffset(), state.leaderEpoch(), lag);
  }
}
