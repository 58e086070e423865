package io.gofka.log.shard.opening;

import io.gofka.common.Loggers;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.partition.DamagedPlace;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.opening.UnopenedPatch.Progress;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.log.shard.work.SourceWalk;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.ToBroker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Gets the batches for a {@link UnopenedPatch} from the replicas. Each failed opening starts an
 * attempt, and the next opening finds the result. On the shard's thread.
 */
public final class ShardPatches {
  private static final Logger LOG = Loggers.of(ShardPatches.class);

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final WaitingLogs waiting;
  private final Set<ShardPartition> patching = new HashSet<>();

  public ShardPatches(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      WaitingLogs waiting) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.waiting = waiting;
  }

  /** The log must not be opened meanwhile. */
  public boolean isPatching(ShardPartition partition) {
    return patching.contains(partition);
  }

  /** Before the registration, the image's ISR may have a replica that has diverged since. */
  public void onDamaged(ShardPartition partition, DamagedPlace place) {
    if (table.isRegistered()
        && isWanted(partition)
        && !partition.hasSingleReplica()
        && patching.add(partition)) {
      new Attempt(partition, place).beginWith(0);
    }
  }

  private boolean isWanted(ShardPartition partition) {
    return partition.state() == LogState.UNOPENED && !table.isStopping();
  }

  /** No batch has a higher leader epoch. Empty if the image may be older than the log. */
  private static OptionalInt lastLeadersEpoch(ShardPartition partition) {
    PartitionImage state = partition.image();
    return state.awaitsRecoveredLeader()
        ? OptionalInt.empty()
        : OptionalInt.of(state.leaderEpoch() - (state.hasLeader() ? 0 : 1));
  }

  /**
   * Each replica in turn begins a patch, since another replica's log may have diverged. All
   * replicas may continue the patch, this broker too: its file may have the only intact batch for
   * the proof.
   */
  private final class Attempt {
    private final ShardPartition partition;
    private final DamagedPlace place;
    private final List<Integer> replicas;
    private final SourceWalk<Integer> walk = new SourceWalk<>(this::ask, this::beginWithNext);
    private UnopenedPatch patch;
    // The index of the replica that has begun the patch.
    private int first;

    Attempt(ShardPartition partition, DamagedPlace place) {
      this.partition = partition;
      this.place = place;
      this.replicas = partition.image().replicas();
    }

    void beginWith(int replica) {
      if (replica == replicas.size()) {
        onNoCopy();
        return;
      }
      first = replica;
      patch = new UnopenedPatch(partition.directory().disk(), place, lastLeadersEpoch(partition));
      askForNextBatch();
    }

    private void beginWithNext() {
      beginWith(first + 1);
    }

    private void askForNextBatch() {
      List<Integer> fromFirst = new ArrayList<>(replicas);
      Collections.rotate(fromFirst, -first);
      walk.start(fromFirst);
    }

    private void ask(int source) {
      var request = CopyBatches.from(partition.id(), patch.nextOffset());
      Consumer<Optional<Copy>> answered =
          whileWanted(answer -> walk.onAnswer(answer, copy -> onCopy(source, copy)));
      if (source == table.brokerId()) {
        var disk = partition.directory().disk();
        work.inOrder(
            () -> Optional.of(UnopenedCopy.from(disk, place.partition(), request.startOffset())),
            answered,
            whileWanted(unreadable -> walk.next()));
      } else {
        loop.ask(
            LogAddresses.LOG_COPY_BATCHES.elsewhere(),
            new ToBroker<>(source, request),
            copy -> answered.accept(Optional.of(copy)),
            unreachable -> answered.accept(Optional.empty()));
      }
    }

    private void onCopy(int source, Copy copy) {
      boolean hadAllRecords = partition.image().hadAllRecords(source);
      work.inOrder(
          () -> patch.add(copy, hadAllRecords),
          whileWanted(this::onProgress),
          whileWanted(
              failure -> {
                LOG.debug("{}: the patch has failed", partition.id(), failure);
                onNoCopy();
              }));
    }

    private void onProgress(Progress progress) {
      switch (progress) {
        case NONE -> walk.next();
        case NEEDS_MORE -> askForNextBatch();
        case UNFITTING -> beginWithNext();
        case WRITTEN -> {
          patching.remove(partition);
          waiting.forget(partition);
          LOG.warn(
              "{}: repaired {} from offset {} on with the batches of other replicas",
              partition.id(),
              place.path(),
              place.cut().offset());
        }
      }
    }

    /**
     * Sets the log aside if another broker leads. The log waits if that leader is damaged too and a
     * replica is silent, because the two may have a copy later.
     */
    private void onNoCopy() {
      patching.remove(partition);
      waiting.onNoCopy(partition, walk.silent());
      PartitionImage state = partition.image();
      if (state.hasLeader()
          && state.leader() != table.brokerId()
          && (walk.undamaged().contains(state.leader()) || walk.silent().isEmpty())) {
        failures.onOpeningFailed(
            partition,
            new LogCorruptException(
                "no copy fits %s from offset %s on".formatted(place.path(), place.cut().offset())));
      }
    }

    private <T> Consumer<T> whileWanted(Consumer<T> step) {
      return result -> {
        if (isWanted(partition)) {
          step.accept(result);
        } else {
          patching.remove(partition);
        }
      };
    }
  }
}
