package io.gofka.broker.api.data;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.ShardRequests;
import io.gofka.broker.api.Standing;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.replica.LeadershipClaim;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.metadata.image.PartitionImage;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/**
 * Keeps a former leader from misleading producers. A broker without a lease has the other replicas
 * confirm its leadership in two cases, and otherwise answers NOT_LEADER_OR_FOLLOWER:
 *
 * <ul>
 *   <li>Before it reports a gap in a producer's sequence. The missing batches may be in the log of
 *       a later leader, and the error ends an idempotent producer of librdkafka.
 *   <li>Before each append, if the broker is known to be replaced. The append would never be
 *       committed, and librdkafka sends nothing to the new leader until it has the response.
 * </ul>
 *
 * <p>Confined to its data loop.
 */
final class ConfirmedAppends {
  private final BrokerContext broker;

  /** Requests that wait for their confirmations, or for an earlier request. */
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  private record Waiting(Future<?> confirmations, Promise<Void> turn) {}

  ConfirmedAppends(BrokerContext broker) {
    this.broker = broker;
  }

  /** Like {@link ShardRequests#ask}. The shards get the appends in the order of these calls. */
  Future<List<AppendResult>> append(
      List<PartitionAppend> appends,
      ShardRequests<PartitionAppend, AppendRecords, AppendResult> shards) {
    boolean isReplaced = broker.standing().get() == Standing.REPLACED;
    if (!isReplaced && waiting.isEmpty()) {
      return shards.ask(appends).compose(this::confirmGaps);
    }
    List<Future<Boolean>> outdated = new ArrayList<>();
    for (PartitionAppend append : appends) {
      outdated.add(isReplaced ? mayBeOutdated(append.partition()) : Future.succeededFuture(false));
    }
    CompositeFuture confirmations = Future.all(outdated);
    Promise<Void> turn = Promise.promise();
    Future<List<AppendResult>> results =
        turn.future().compose(now -> appendConfirmed(appends, confirmations.list(), shards));
    waiting.add(new Waiting(confirmations, turn));
    confirmations.onComplete(all -> sendConfirmed());
    return results.compose(this::confirmGaps);
  }

  /** A loop, because a chain of thousands of futures would overflow the stack. */
  private void sendConfirmed() {
    while (!waiting.isEmpty() && waiting.element().confirmations().isComplete()) {
      waiting.remove().turn().complete();
    }
  }

  private Future<List<AppendResult>> appendConfirmed(
      List<PartitionAppend> appends,
      List<Boolean> outdated,
      ShardRequests<PartitionAppend, AppendRecords, AppendResult> shards) {
    List<PartitionAppend> confirmed = new ArrayList<>();
    for (int i = 0; i < appends.size(); i++) {
      if (!outdated.get(i)) {
        confirmed.add(appends.get(i));
      }
    }
    return shards
        .ask(confirmed)
        .map(
            ofConfirmed -> {
              Iterator<AppendResult> next = ofConfirmed.iterator();
              List<AppendResult> results = new ArrayList<>();
              for (int i = 0; i < appends.size(); i++) {
                results.add(outdated.get(i) ? notLeader(appends.get(i).partition()) : next.next());
              }
              return results;
            });
  }

  private Future<List<AppendResult>> confirmGaps(List<AppendResult> results) {
    if (broker.standing().get() == Standing.LEASED) {
      return Future.succeededFuture(results);
    }
    return Future.all(results.stream().map(this::confirmGap).toList()).map(all -> all.list());
  }

  private Future<AppendResult> confirmGap(AppendResult result) {
    if (result.error() != ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER) {
      return Future.succeededFuture(result);
    }
    return claim(result.partition())
        .map(this::isConfirmed)
        .orElse(Future.succeededFuture(false))
        .map(confirmed -> confirmed ? result : notLeader(result.partition()));
  }

  /** A partition that the image gives to another broker is refused by its shard. */
  private Future<Boolean> mayBeOutdated(TopicIdPartition partition) {
    return claim(partition)
        .map(claim -> isConfirmed(claim).map(confirmed -> !confirmed))
        .orElse(Future.succeededFuture(false));
  }

  private Optional<LeadershipClaim> claim(TopicIdPartition partition) {
    return broker
        .image()
        .get()
        .topic(partition.topicId())
        .map(topic -> topic.partitions().get(partition.partition()))
        .filter(state -> state.leader() == broker.brokerId())
        .map(PartitionImage::leaderEpoch)
        .map(epoch -> new LeadershipClaim(partition, epoch));
  }

  private Future<Boolean> isConfirmed(LeadershipClaim claim) {
    return broker
        .bus()
        .request(ReplicaAddresses.CONFIRM_LEADERSHIP, claim)
        .map(verdict -> verdict == Verdict.CONFIRMED)
        .otherwise(false);
  }

  private AppendResult notLeader(TopicIdPartition partition) {
    return AppendResult.refused(
        partition,
        ErrorCode.NOT_LEADER_OR_FOLLOWER,
        "neither the controllers nor the other replicas confirm that broker "
            + broker.brokerId()
            + " still leads "
            + partition,
        -1);
  }
}
