package io.gofka.log.tier.owner;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.platform.bucket.Bucket;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * One pass over the folders that are due. It chooses a batch of keys, runs a round, and deletes the
 * keys if that round finds no other cluster. A copy marks the bucket before its first upload, so
 * the round reveals each copy whose objects are in the batch.
 */
final class SweepShell {
  static final int PARALLEL_DELETES = 16;

  /** A batch ends with the page that reaches one of these numbers. */
  private static final int BATCH_KEYS = 10_000;

  private static final int BATCH_PAGES = 1_000;

  /** For a folder that is lent, or whose sweep has failed. */
  private static final int RETRY_AFTER_ROUNDS = 10;

  private record Chosen(Sweep.Target target, List<Bucket.Entry> objects, boolean isLastPage) {}

  private final OwnerCallsShell calls;
  private final RoundsShell rounds;
  private final SweepSchedule schedule;
  private final long claimRound;
  private final long retryAfterMs;
  private final Deque<Sweep> sweeps = new ArrayDeque<>();
  private final Deque<Chosen> batch = new ArrayDeque<>();
  private final Promise<Void> ended = Promise.promise();
  private Future<Void> outcome = Future.succeededFuture();

  SweepShell(OwnerCallsShell calls, RoundsShell rounds, SweepSchedule schedule) {
    this.calls = calls;
    this.rounds = rounds;
    this.schedule = schedule;
    ClusterImage image = calls.image();
    claimRound = image.tiers().ownership().lastClaim().round();
    retryAfterMs = RETRY_AFTER_ROUNDS * DeleteDelay.of(image).roundIntervalMs();
    schedule.due(image, calls.nowMs()).forEach(target -> sweeps.add(new Sweep(target)));
  }

  /** Fails if any folder's sweep has failed; the other folders are swept all the same. */
  Future<Void> run() {
    proceed();
    return ended.future();
  }

  private void proceed() {
    if (sweeps.isEmpty() && batch.isEmpty()) {
      outcome.onComplete(ended);
      return;
    }
    int keys = batch.stream().mapToInt(chosen -> chosen.objects().size()).sum();
    boolean isComplete = sweeps.isEmpty() || keys >= BATCH_KEYS || batch.size() >= BATCH_PAGES;
    if (!isComplete) {
      choose(sweeps.removeFirst());
    } else if (keys == 0) {
      deleteBatch();
    } else {
      rounds.check().onComplete(this::onVerdict, ended::fail);
    }
  }

  private void choose(Sweep sweep) {
    calls
        .call(sweep::nextPage)
        .onComplete(
            page -> {
              if (page.failed()) {
                fail(sweep.target(), page.cause());
              } else {
                batch.add(new Chosen(sweep.target(), page.result(), sweep.isDone()));
                if (!sweep.isDone()) {
                  sweeps.addFirst(sweep);
                }
              }
              proceed();
            });
  }

  private void onVerdict(RoundsShell.Verdict verdict) {
    // After a claim, the keys have to wait again.
    if (verdict.hasConflict() || verdict.claimRound() != claimRound) {
      ended.complete();
      return;
    }
    batch.stream()
        .map(Chosen::target)
        .filter(target -> verdict.lentFolders().contains(target.topicFolder()))
        .toList()
        .forEach(this::postpone);
    deleteBatch();
  }

  private void deleteBatch() {
    while (!batch.isEmpty() && batch.getFirst().objects().isEmpty()) {
      onDeleted(batch.removeFirst());
    }
    if (batch.isEmpty()) {
      proceed();
      return;
    }
    Chosen page = batch.removeFirst();
    delete(page.objects())
        .onComplete(
            done -> {
              if (done.failed()) {
                fail(page.target(), done.cause());
              } else {
                onDeleted(page);
              }
              deleteBatch();
            });
  }

  private Future<?> delete(List<Bucket.Entry> objects) {
    int share = 1 + (objects.size() - 1) / PARALLEL_DELETES;
    List<Future<Void>> parts = new ArrayList<>();
    for (int from = 0; from < objects.size(); from += share) {
      List<Bucket.Entry> part = objects.subList(from, Math.min(from + share, objects.size()));
      parts.add(calls.change(bucket -> part.forEach(object -> bucket.delete(object.key()))));
    }
    return Future.join(parts);
  }

  private void onDeleted(Chosen page) {
    if (page.isLastPage()) {
      schedule.onSwept(page.target(), calls.nowMs());
    }
  }

  private void fail(Sweep.Target target, Throwable cause) {
    outcome = Future.failedFuture(cause);
    postpone(target);
  }

  /** The next sweep begins anew, because a server may refuse an old token for ever. */
  private void postpone(Sweep.Target target) {
    schedule.postpone(target, calls.nowMs() + retryAfterMs);
    batch.removeIf(page -> page.target().equals(target));
    if (!sweeps.isEmpty() && sweeps.getFirst().target().equals(target)) {
      sweeps.removeFirst();
    }
  }
}
