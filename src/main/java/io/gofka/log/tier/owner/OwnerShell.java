package io.gofka.log.tier.owner;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.WarningInterval;
import io.gofka.log.message.ClaimBucket;
import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.platform.bucket.BucketException;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Runs one broker's {@link RoundsShell}, {@link LoansShell} and {@link SweepShell}. Confined to one
 * thread. Each broker runs a round before its first upload. Later rounds are run by the first
 * active broker, and by the other brokers when they are overdue.
 */
public final class OwnerShell {
  private static final Logger LOG = Loggers.of(OwnerShell.class);

  private static final long LONGEST_TICK_MS = 1_000;
  private static final long LONGEST_RETRY_MS = 5_000;
  private static final int MOST_ROUNDS_OVERDUE = 3;
  private static final long PROBLEM_LOG_INTERVAL_MS = 60_000;

  /** Work that is repeated, never twice at a time. */
  private final class Job {
    private boolean isRunning;
    private long nextAtMs = Long.MIN_VALUE;
    private final WarningInterval warningInterval = new WarningInterval(PROBLEM_LOG_INTERVAL_MS);
    private String problem = "";

    void maybeRun(long pauseMs, Supplier<Future<?>> work) {
      if (isRunning || calls.nowMs() < nextAtMs) {
        return;
      }
      Future<?> begun = work.get();
      isRunning = true;
      nextAtMs = calls.nowMs() + pauseMs;
      begun.onComplete(
          done -> {
            isRunning = false;
            problem = done.failed() ? sentence(done.cause()) : "";
            if (done.failed() && warningInterval.tryBegin(calls.nowMs())) {
              LOG.warn("The upkeep of the bucket fails: {}", problem);
            }
          });
    }
  }

  private final OwnerCallsShell calls;
  private final int brokerId;
  private final long brokerEpoch;
  private final LoansShell loans;
  private final RoundsShell rounds;
  private final SweepSchedule schedule;
  private final Job marking = new Job();
  private final Job borrowing = new Job();
  private final Job sweeping = new Job();
  private boolean hadConflict;
  private Future<?> claiming = Future.succeededFuture();

  /**
   * @param brokerEpoch of this process; an earlier registration may have another bucket
   * @param random must give different numbers in a process and in a copy of its memory
   */
  public OwnerShell(OwnerCallsShell calls, int brokerId, long brokerEpoch, RandomGenerator random) {
    this.calls = calls;
    this.brokerId = brokerId;
    this.brokerEpoch = brokerEpoch;
    this.loans = new LoansShell(calls);
    this.rounds = new RoundsShell(calls, brokerId, loans, random);
    this.schedule = new SweepSchedule(brokerId);
  }

  /** The time until the next call of {@link #proceed}. */
  public long tickMs() {
    return Math.min(LONGEST_TICK_MS, DeleteDelay.of(calls.image()).roundIntervalMs() / 2);
  }

  /** Begins what is due. Also to be called after each change of the image. */
  public void proceed() {
    ClusterImage image = calls.image();
    rounds.onImage();
    if (!image.tiers().usesBucket() || !isRegistered()) {
      return;
    }
    logConflict(image.tiers().ownership());
    long intervalMs = DeleteDelay.of(image).roundIntervalMs();
    long rank = Math.min(BrokerBucket.activeBefore(image, brokerId), MOST_ROUNDS_OVERDUE);
    if (rank == 0) {
      borrowing.maybeRun(intervalMs, loans::renew);
    } else {
      borrowing.problem = "";
    }
    // A round that only fails to remove older marks adds a mark, so its retry waits, too.
    long dueAfterMs = marking.problem.isEmpty() ? (1 + rank) * intervalMs : intervalMs / 2;
    boolean isDue = !rounds.hasMarked() || rounds.idleMs() >= dueAfterMs;
    if (isDue && !rounds.isRunning()) {
      marking.maybeRun(Math.min(intervalMs, LONGEST_RETRY_MS), rounds::check);
    }
    if (rounds.hasMarked() && !hadConflict) {
      sweeping.maybeRun(intervalMs, () -> new SweepShell(calls, rounds, schedule).run());
    }
  }

  private boolean isRegistered() {
    return calls
        .image()
        .broker(brokerId)
        .filter(broker -> broker.epoch() >= brokerEpoch)
        .isPresent();
  }

  private void logConflict(BucketOwnership ownership) {
    if (ownership.hasConflict() && !hadConflict) {
      LOG.warn("{}", ownership.conflict().orElseThrow());
    } else if (hadConflict && !ownership.hasConflict()) {
      LOG.info("The bucket is claimed: deletions go on after the delete delay");
    }
    hadConflict = ownership.hasConflict();
  }

  private static String sentence(Throwable cause) {
    if (cause instanceof BucketException
        || (cause instanceof ApiException refused
            && refused.errorCode() == ErrorCode.KAFKA_STORAGE_ERROR)) {
      return cause.getMessage();
    }
    if (cause instanceof ApiException) {
      return "The controllers have not accepted a mark for the bucket yet: " + cause.getMessage();
    }
    LOG.error("The upkeep of the bucket has failed because of a bug", cause);
    return cause.toString();
  }

  /** See {@link io.gofka.log.tier.Uploader#whyUploadsWait}. */
  public Optional<String> whyUploadsWait() {
    return rounds.hasMarked() ? Optional.empty() : Optional.of(marking.problem);
  }

  /** Why this broker deletes nothing, or what else fails; empty if all is well. */
  public String problem() {
    ClusterImage image = calls.image();
    if (!image.tiers().usesBucket()) {
      return "";
    }
    return Stream.of(
            image.tiers().ownership().conflict().orElse(""),
            marking.problem,
            borrowing.problem,
            sweeping.problem)
        .filter(sentence -> !sentence.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** The deleted folders that the controllers can forget, until the image shows that. */
  public List<String> emptiedFolders(int most) {
    return schedule.emptied(calls.image()).limit(most).toList();
  }

  /** See {@link io.gofka.log.message.LogAddresses#TIER_CLAIM}. */
  public Future<Void> claim() {
    return exclusively(() -> rounds.claim().onSuccess(done -> marking.problem = "").mapEmpty());
  }

  /** Counts uploads for half of the request's time. */
  public Future<ClaimBucket.Preview> preview(ClaimBucket asked) {
    String location = rounds.location();
    return exclusively(() -> preview(location, calls.nowMs() + asked.maxWaitMs() / 2));
  }

  private <T> Future<T> exclusively(Supplier<Future<T>> work) {
    if (!claiming.isComplete()) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION, "Another claim is running. Try again after it.");
    }
    Future<T> answer = work.get();
    claiming = answer;
    return answer.recover(
        cause ->
            Future.failedFuture(
                cause instanceof BucketException
                    ? new ApiException(ErrorCode.KAFKA_STORAGE_ERROR, cause.getMessage())
                    : cause));
  }

  private Future<ClaimBucket.Preview> preview(String location, long deadlineMs) {
    String clusterId = calls.image().clusterId();
    return calls
        .call(bucket -> MarkListing.read(bucket, clusterId))
        .compose(
            listing -> {
              ClusterImage image = calls.image();
              return calls.call(
                  bucket ->
                      ClaimPreview.read(
                          bucket, listing, image, location, () -> calls.nowMs() < deadlineMs));
            });
  }
}
