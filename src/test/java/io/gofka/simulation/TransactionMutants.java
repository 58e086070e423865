package io.gofka.simulation;

import java.util.List;

/** Deliberate bugs that {@link TransactionSimulation} has to find. */
final class TransactionMutants {
  private static final String COORDINATOR = "coordinator/transaction/TransactionCoordinator.java";
  private static final String VERTICLE =
      "coordinator/transaction/TransactionCoordinatorVerticle.java";
  private static final String HOLD = "coordinator/transaction/CommitHold.java";

  private TransactionMutants() {}

  /** Found only if {@code __transaction_state} loses its end. */
  static final List<Mutant> LOST_EPOCHS =
      List.of(
          new Mutant(
              "an unclean election counts as losing no epochs",
              "metadata/record/ImageUpdate.java",
              "firstSafeProducerId = nextProducerId;",
              ""),
          new Mutant(
              "the end of a transaction gives an epoch that may have been lost",
              COORDINATOR,
              "hasNoEpochToGive(metadata) && newId.isEmpty()",
              "metadata.isExhausted() && newId.isEmpty()"));

  /** Found only with a {@link HoldingBackup}. */
  static final List<Mutant> HELD_COMMITS =
      List.of(
          new Mutant(
              "a hold lets commits of the older protocol pass",
              COORDINATOR,
              "} else if (hold.isOn()",
              "} else if (hold.isOn() && nextEpoch"),
          new Mutant(
              "a hold is granted before decided commits have their markers",
              HOLD,
              "committing.addAll(decided);",
              ""),
          new Mutant(
              "a replaced coordinator confirms a hold",
              VERTICLE,
              "HoldCommits::releases",
              "asked -> false"),
          new Mutant(
              "an expired hold is confirmed",
              HOLD,
              "step.answer(request, isOwn && committing.isEmpty());",
              "step.answer(request, holdId == lastHoldId && committing.isEmpty());"),
          new Mutant(
              "a late duplicate begins a hold again after an election",
              VERTICLE,
              "begunHolds.computeIfAbsent(partition.partition(), any -> new BegunHolds())",
              "new BegunHolds()"));

  static List<Mutant> withoutLosses() {
    return List.of(
        new Mutant(
            "a partition accepts records that the coordinator has not verified",
            "log/shard/append/ShardVerifications.java",
            "verification.confirmed = error == ErrorCode.NONE;",
            "verification.confirmed = true;"),
        new Mutant(
            "a marker leaves the verification of records valid",
            "log/shard/append/ShardMarkers.java",
            "appends.verifications().onMarker(marker);",
            ""),
        new Mutant(
            "a marker leaves the verification of offsets valid",
            "coordinator/group/OffsetCommits.java",
            "verifications.onMarker(marker);",
            ""),
        new Mutant(
            "markers are sent before the decision is committed",
            COORDINATOR,
            "ids.write(step, id, ending, later -> writeMarkers(later, id, ending, outcome));",
            "ids.write(step, id, ending); writeMarkers(step, id, ending, outcome);"),
        new Mutant(
            "a delayed marker is written after a later attempt",
            "log/shard/append/ShardMarkers.java",
            "if (!isLatestAttempt(marker)) {",
            "if (false) {"),
        new Mutant(
            "a new coordinator doesn't write the missing markers",
            COORDINATOR,
            "metadata.outcome().ifPresent(type -> writeMarkers(step, id, metadata, outcomeOf(type)));",
            ""),
        new Mutant(
            "a refused marker counts as written",
            "coordinator/transaction/MarkerDelivery.java",
            "if (error == ErrorCode.NONE || error == ErrorCode.POLICY_VIOLATION) {",
            "if (true) {"),
        new Mutant(
            "the transaction coordinator answers before its records are committed",
            COORDINATOR,
            "step.commit(requestId, List.of(), reply);",
            "step.answer(requestId, reply);"),
        new Mutant(
            "an earlier epoch counts as the current one",
            "coordinator/transaction/TransactionMetadata.java",
            "return asking.equals(successor()) &&",
            "return asking.producerId() == successor().producerId() &&"),
        new Mutant(
            "a new coordinator compares wall clocks for the timeout",
            "coordinator/transaction/TransactionalIds.java",
            "retention.isOver(metadata.timeoutMs(), began, moment);",
            "moment.timestampMs() - metadata.startTimestampMs() > metadata.timeoutMs();"),
        new Mutant(
            "a replaced transaction coordinator answers during its lease",
            "coordinator/runtime/CoordinatorVerticle.java",
            "proven.getAsBoolean()",
            "true"),
        new Mutant(
            "offsets of aborted transactions take effect",
            "coordinator/group/OffsetCommits.java",
            "offsets.applyMarker(marker.producerId(), marker.type(), later.nowMs());",
            "offsets.applyMarker(marker.producerId(),"
                + " io.gofka.protocol.record.EndTxnMarker.Type.COMMIT, later.nowMs());"));
  }
}
