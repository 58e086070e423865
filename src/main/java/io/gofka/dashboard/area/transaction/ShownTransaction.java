package io.gofka.dashboard.area.transaction;

import io.gofka.client.OpenTransaction;
import io.gofka.client.OpenTransaction.State;
import io.gofka.dashboard.report.ReportedTransactions.Part;
import java.util.List;
import java.util.Optional;

/**
 * An open transaction, joined from the reports of its coordinator and its partitions.
 *
 * @param coordinated empty when no coordinator has reported it
 * @param beganMs since 1970
 * @param parts where it has records, the oldest first
 */
record ShownTransaction(
    Optional<Coordinated> coordinated,
    long producerId,
    int epoch,
    State state,
    long beganMs,
    List<Part> parts) {
  /**
   * @param client empty when it is unknown
   * @param numPartitions also those without records
   */
  record Coordinated(String transactionalId, int timeoutMs, String client, int numPartitions) {}

  static String keyOfId(String transactionalId) {
    return "id:" + transactionalId;
  }

  static String keyOfProducer(long producerId) {
    return "producer:" + producerId;
  }

  /** Names it in a view. */
  String key() {
    return coordinated
        .map(known -> keyOfId(known.transactionalId()))
        .orElse(keyOfProducer(producerId));
  }

  String name() {
    return coordinated.map(Coordinated::transactionalId).orElse("Producer " + producerId);
  }

  boolean isHanging(long nowMs) {
    return state == State.ORPHANED || nowMs - beganMs > OpenTransaction.HANGING_AFTER.toMillis();
  }

  long heldBack() {
    return parts.stream().mapToLong(Part::heldBack).sum();
  }
}
