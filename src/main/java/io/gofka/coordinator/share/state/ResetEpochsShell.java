package io.gofka.coordinator.share.state;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.share.state.StateOperation.Initialize;
import io.gofka.log.message.FindEndOffsets;
import io.gofka.log.message.FindEndOffsets.EndOffset;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Adds to each reset of a start offset the leader epoch in which the log has reached that offset.
 * The leader is asked, because this broker's image may have an earlier epoch, whose end would move
 * the start offset back although nothing is lost. Part of {@link ShareStateRouterVerticle}.
 */
final class ResetEpochsShell {
  private ResetEpochsShell() {}

  /** Doesn't fail: a reset stays as it is when its leader doesn't answer or has a shorter log. */
  static Future<List<StateOperation>> withEpochs(Bus bus, List<StateOperation> operations) {
    List<Integer> resets =
        IntStream.range(0, operations.size())
            .filter(i -> operations.get(i) instanceof Initialize reset && reset.startOffset() > 0)
            .boxed()
            .toList();
    if (resets.isEmpty()) {
      return Future.succeededFuture(operations);
    }
    List<PartitionId> partitions =
        resets.stream().map(i -> operations.get(i).key().partition()).toList();
    return bus.request(GroupAddresses.END_OFFSETS, new FindEndOffsets(partitions))
        .map(
            ends -> {
              List<StateOperation> all = new ArrayList<>(operations);
              for (int i = 0; i < resets.size(); i++) {
                int at = resets.get(i);
                all.set(at, withEpoch((Initialize) all.get(at), ends.get(i)));
              }
              return all;
            })
        .otherwise(operations);
  }

  private static Initialize withEpoch(Initialize reset, EndOffset end) {
    if (end.offset() < reset.startOffset() || end.leaderEpoch() < 0) {
      return reset;
    }
    LogEpochs epochs = LogEpochs.from(reset.startOffset(), end.leaderEpoch());
    return new Initialize(reset.key(), reset.stateEpoch(), reset.startOffset(), epochs);
  }
}
