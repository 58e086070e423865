package io.gofka.streams.simulation;

import static io.gofka.simulation.World.SECONDS;

import io.gofka.client.GofkaException;
import io.gofka.common.ErrorCode;
import io.vertx.core.Future;

/** What the transaction coordinator keeps for one id. A new epoch fences all earlier ones. */
final class TransactionalId {
  private static final long TIMEOUT_MICROS = 10 * SECONDS;

  private final SimulatedCluster cluster;
  private SimulatedProcess owner;
  private int producerEpoch;
  private Transaction last;

  TransactionalId(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Gives the new epoch, once the transaction before has ended. */
  Future<Integer> initialize(SimulatedProcess process) {
    owner = process;
    int given = abort();
    return lastEnded().map(given);
  }

  private int abort() {
    if (last != null) {
      last.decide(Transaction.State.ABORTED);
    }
    return ++producerEpoch;
  }

  private Future<Void> lastEnded() {
    return last == null ? Future.succeededFuture() : last.ended();
  }

  Future<Transaction> begin(SimulatedProcess process, int epoch) {
    return admit(process, epoch)
        .compose(admitted -> lastEnded())
        .compose(ended -> admit(process, epoch))
        .map(admitted -> open(process));
  }

  private Transaction open(SimulatedProcess process) {
    Transaction begun = new Transaction(cluster);
    last = begun;
    cluster
        .world()
        .after(
            TIMEOUT_MICROS,
            () -> {
              if (begun.state() == Transaction.State.OPEN) {
                process.trace("has a transaction that times out");
                abort();
              }
            });
    return begun;
  }

  /** Fails when the epoch is over. */
  Future<Void> admit(SimulatedProcess process, int epoch) {
    if (epoch == producerEpoch) {
      return Future.succeededFuture();
    }
    return Future.failedFuture(
        process.equals(owner)
            ? new GofkaException.Unavailable(
                "the transaction has timed out", ErrorCode.INVALID_PRODUCER_EPOCH.toString(), false)
            : new GofkaException.Fenced(
                owner + " has the transactional id", ErrorCode.PRODUCER_FENCED.toString()));
  }
}
