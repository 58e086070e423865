package io.gofka.log.shard.opening;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.message.GiveUpRecords.Lost;
import io.gofka.log.partition.DamagedPlace;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.disk.Disk;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The logs that wait unopened at a {@link DamagedPlace}, and an operator's confirmation to go on
 * without a good copy. The confirmation isn't stored, and holds for one opening. On the shard's
 * thread.
 */
public final class WaitingLogs {
  private static final class Wait {
    private final DamagedPlace place;
    // The replicas that the last search for a copy hasn't reached; empty before its end.
    private Optional<Set<Integer>> silent = Optional.empty();
    private boolean isConfirmed;
    private boolean isBeingGivenUp;

    Wait(DamagedPlace place) {
      this.place = place;
    }
  }

  private final ShardWork work;
  private final Map<ShardPartition, Wait> waits = new HashMap<>();

  public WaitingLogs(ShardWork work) {
    this.work = work;
  }

  /** An opening has stopped at this place. */
  public void onDamaged(ShardPartition partition, DamagedPlace place) {
    waitOf(partition)
        .filter(wait -> wait.place.equals(place))
        .ifPresentOrElse(
            wait -> wait.isBeingGivenUp = false, () -> waits.put(partition, new Wait(place)));
  }

  void onNoCopy(ShardPartition partition, Set<Integer> silent) {
    waitOf(partition).ifPresent(wait -> wait.silent = Optional.of(silent));
  }

  public void forget(ShardPartition partition) {
    waits.remove(partition);
  }

  private Optional<Wait> waitOf(ShardPartition partition) {
    return Optional.ofNullable(waits.get(partition))
        .filter(wait -> partition.state() == LogState.UNOPENED);
  }

  /** Where the damage begins; empty if the log doesn't wait. */
  public OptionalLong damagedOffset(ShardPartition partition) {
    return waitOf(partition)
        .map(wait -> OptionalLong.of(wait.place.cut().offset()))
        .orElse(OptionalLong.empty());
  }

  /** Whether confirmed offsets are still to be given up. */
  public boolean isGivingUp(ShardPartition partition) {
    return waitOf(partition).filter(wait -> wait.isConfirmed || wait.isBeingGivenUp).isPresent();
  }

  /** For a log that waits: names the missing offsets, or those from the damage to the log's end. */
  public void giveUp(ShardPartition partition, GiveUpRecords request, Consumer<Lost> reply) {
    Wait wait = waitOf(partition).orElseThrow();
    Optional<String> refusal = refusal(partition, wait);
    if (refusal.isPresent() || copiesFromLeader(partition)) {
      reply.accept(withoutOffsets(refusal));
      return;
    }
    Disk disk = partition.directory().disk();
    work.inOrder(
        () -> List.of(LastResort.offsetsFrom(wait.place, disk)),
        offsets -> {
          boolean isWanted = !request.confirmed().isEmpty();
          boolean isSame = waits.get(partition) == wait && request.confirms(offsets);
          wait.isConfirmed |= isWanted && isSame;
          reply.accept(
              new Lost(
                  offsets,
                  List.of(),
                  wait.place.kind() == DamagedPlace.Kind.MISSING,
                  Optional.of("The damage has changed meanwhile. Run the command again.")
                      .filter(changed -> isWanted && !isSame)));
        },
        failure ->
            reply.accept(withoutOffsets(Optional.of("The log can't be read: " + failure + "."))));
  }

  private static Lost withoutOffsets(Optional<String> refusal) {
    return new Lost(List.of(), List.of(), refusal);
  }

  /** Such a replica needs no confirmation. */
  private static boolean copiesFromLeader(ShardPartition partition) {
    return !partition.hasSingleReplica() && partition.image().hasLeader();
  }

  private static Optional<String> refusal(ShardPartition partition, Wait wait) {
    if (partition.hasSingleReplica() && wait.place.kind() == DamagedPlace.Kind.MISSING) {
      return partition.pointer().flatMap(bucket -> refusalToHide(bucket, wait.place));
    }
    if (partition.hasSingleReplica() || copiesFromLeader(partition)) {
      return Optional.empty();
    }
    if (wait.silent.isEmpty()) {
      return Optional.of("The search for a good copy hasn't ended. Run the command again.");
    }
    return wait.silent
        .filter(silent -> !silent.isEmpty())
        .map(
            silent ->
                "Broker %s doesn't answer, and may have a good copy. Start that broker, and run the command again."
                    .formatted(Collections.min(silent)));
  }

  /** Reads from the log's start on are local, so a gap would hide the bucket's records. */
  private static Optional<String> refusalToHide(TierPointer bucket, DamagedPlace place) {
    OffsetRange missing = place.missingOffsets();
    long startOffset = Math.max(missing.startOffset(), bucket.startOffset());
    long endOffset = Math.min(missing.endOffset(), bucket.endOffset());
    if (startOffset >= endOffset) {
      return Optional.empty();
    }
    boolean laterSegmentContinuesBucket =
        endOffset == missing.endOffset() && endOffset < place.syncedOffset();
    String remedy =
        laterSegmentContinuesBucket
            ? "move the segments before offset %s out of %s".formatted(endOffset, place.folder())
            : "move the folder %s out of the log directory. The log then continues the bucket at offset %s: later records are only in that folder, and new records get their offsets"
                .formatted(place.folder(), bucket.endOffset());
    return Optional.of(
        "The files of %s lack %s, which the bucket has, and a gap would hide these records. Put the files back, or stop the node and %s."
            .formatted(place.partition(), new OffsetRange(startOffset, endOffset), remedy));
  }

  /** The place at which the opening that begins now may give records up. */
  public Optional<DamagedPlace> takeConfirmed(ShardPartition partition) {
    Optional<Wait> confirmed = waitOf(partition).filter(wait -> wait.isConfirmed);
    if (confirmed.isEmpty()) {
      return Optional.empty();
    }
    Wait wait = confirmed.get();
    wait.isConfirmed = false;
    wait.isBeingGivenUp = !copiesFromLeader(partition);
    return wait.isBeingGivenUp ? Optional.of(wait.place) : Optional.empty();
  }
}
