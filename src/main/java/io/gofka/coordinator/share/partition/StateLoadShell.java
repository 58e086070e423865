package io.gofka.coordinator.share.partition;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.state.LogEpochs;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.ListLeaderEpochs;
import io.gofka.log.message.LogAddresses;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Reads the stored state of a share partition, and finds its start offset if it has none. */
final class StateLoadShell {
  /**
   * @param startOffset the stored one, or else that of {@code share.auto.offset.reset}
   */
  record Loaded(ShareState state, long startOffset) {}

  private final BrokerShell broker;
  private final ShareKey key;
  private final TopicIdPartition partition;
  private final int leaderEpoch;

  StateLoadShell(BrokerShell broker, ShareKey key, TopicIdPartition partition, int leaderEpoch) {
    this.broker = broker;
    this.key = key;
    this.partition = partition;
    this.leaderEpoch = leaderEpoch;
  }

  /** One attempt; fails with the error of the share coordinator or of the log. */
  Future<Loaded> load(ShareRules rules) {
    return broker
        .askLog(
            LogAddresses.LOG_LIST_EPOCHS, partition, new ListLeaderEpochs(partition, leaderEpoch))
        .map(LogEpochs::new)
        .compose(this::read)
        .compose(
            state ->
                state.startOffset() == ShareState.NOT_SET
                    ? firstStartOffset(rules).map(offset -> new Loaded(state, offset))
                    : Future.succeededFuture(new Loaded(state, state.startOffset())));
  }

  /**
   * An unclean election or a power failure may have replaced records that the state knows. Those
   * that have their offsets must not count as done; the coordinator finds them by the epochs. One
   * of an earlier release needs the end of the last reader's epoch instead.
   */
  private Future<ShareState> read(LogEpochs epochs) {
    return ask(new StateOperation.ReadSummary(key))
        .map(summary -> endOf(summary.leaderEpoch(), epochs))
        .compose(
            end ->
                ask(
                    new StateOperation.Read(
                        key, leaderEpoch, end, epochs.latest(LogEpochs.MAX_SENT))));
  }

  private static Optional<OffsetAndEpoch> endOf(int earlierEpoch, LogEpochs epochs) {
    return earlierEpoch == ShareState.NOT_SET
        ? Optional.empty()
        : epochs.endOf(earlierEpoch).map(offset -> new OffsetAndEpoch(offset, earlierEpoch));
  }

  private static void checkLog(ErrorCode error) {
    if (error != ErrorCode.NONE) {
      throw new ApiException(error, "the log can't tell where to start: " + error);
    }
  }

  private Future<ShareState> ask(StateOperation operation) {
    return broker
        .askState(operation)
        .map(
            result -> {
              if (!result.succeeded()) {
                throw new ApiException(result.error(), result.message());
              }
              return result.state();
            });
  }

  /**
   * The end is looked up first: if no record is young enough, one that is appended during the
   * search must not be skipped.
   */
  private Future<Long> firstStartOffset(ShareRules rules) {
    long timestamp = rules.startTimestamp(broker.timestampMs());
    if (timestamp < 0) {
      return find(timestamp, rules);
    }
    return find(FindOffsets.LATEST, rules)
        .compose(end -> find(timestamp, rules).map(offset -> offset < 0 ? end : offset));
  }

  private Future<Long> find(long timestamp, ShareRules rules) {
    var query = new FindOffsets.Query(partition, leaderEpoch, timestamp);
    var request = new FindOffsets(List.of(query), rules.isolationLevel());
    return broker
        .askLog(LogAddresses.LOG_FIND_OFFSETS, partition, request)
        .map(
            all -> {
              FindOffsets.Found found = all.get(0);
              // A search waits for the bucket: a client that got the error would ask without a
              // pause.
              if (timestamp >= 0 && found.error() == ErrorCode.KAFKA_STORAGE_ERROR) {
                throw new ApiException(
                    ErrorCode.OFFSET_NOT_AVAILABLE, "the records at the start time can't be read");
              }
              checkLog(found.error());
              return found.offset();
            });
  }
}
