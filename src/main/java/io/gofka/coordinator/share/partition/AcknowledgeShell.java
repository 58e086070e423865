package io.gofka.coordinator.share.partition;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Result;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The acknowledgements of one request: applied at once, and answered when they are committed. */
final class AcknowledgeShell {
  /** For each partition, what starts its write or tells its error. */
  private final List<Supplier<Future<Result>>> outcomes = new ArrayList<>();

  private Optional<Future<List<Result>>> results = Optional.empty();

  AcknowledgeShell(
      ShareGroupShell group, String memberId, List<AcknowledgeRecords.Partition> partitions) {
    for (AcknowledgeRecords.Partition one : partitions) {
      outcomes.add(apply(group, memberId, one));
    }
  }

  private static Supplier<Future<Result>> apply(
      ShareGroupShell group, String memberId, AcknowledgeRecords.Partition one) {
    TopicIdPartition id = one.partition();
    Result done = new Result(id, ErrorCode.NONE, Optional.empty());
    try {
      List<Acknowledgement> acknowledgements = Acknowledgement.of(one.batches());
      Optional<LoadedPartitionShell> loaded = group.loaded(id);
      if (acknowledgements.isEmpty()) {
        return () -> Future.succeededFuture(done);
      }
      LoadedPartitionShell partition =
          loaded.orElseThrow(() -> SharePartition.notHeld(acknowledgements.get(0).firstOffset()));
      partition.acknowledge(memberId, acknowledgements);
      return () -> partition.committed().map(done).otherwise(cause -> failed(id, cause));
    } catch (ApiException refused) {
      return () -> Future.succeededFuture(failed(id, refused));
    }
  }

  private static Result failed(TopicIdPartition partition, Throwable cause) {
    ApiException refused = BrokerShell.refusal(cause);
    return new Result(partition, refused.errorCode(), Optional.ofNullable(refused.getMessage()));
  }

  /** The first call starts the writes. Doesn't fail. */
  Future<List<Result>> commit() {
    if (results.isEmpty()) {
      List<Future<Result>> all = outcomes.stream().map(Supplier::get).toList();
      results = Optional.of(Future.all(all).map(done -> all.stream().map(Future::result).toList()));
    }
    return results.get();
  }
}
