package io.gofka.dashboard.area.topic;

import io.gofka.common.Clock;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.dashboard.report.ReportedBucket;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.MeasureTiers;
import io.gofka.platform.bus.Bus;
import io.gofka.tools.tiered.ReportedTier;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads this broker's part of the tiered topics; asks for nothing while there is none. */
final class TierSources {
  /** Between two checks of the bucket, each of which is four requests. */
  private static final long CHECK_MS = 30_000;

  /** The same while a check or another call fails. */
  private static final long RECHECK_MS = 5_000;

  private static final long MINUTE_MS = 60_000;

  private final Bus bus;
  private final Cluster cluster;
  private Future<ReportedBucket> bucket = Future.failedFuture("not checked yet");
  private long checkedMs = Long.MIN_VALUE / 2;
  private long failedCalls;
  private boolean isInDoubt;

  TierSources(Bus bus, Cluster cluster) {
    this.bus = bus;
    this.cluster = cluster;
  }

  List<ReportSource<?>> all() {
    return List.of(
        ReportSource.of(ReportedBucket.SECTION, ViewType.SLOW_MS, this::bucket),
        ReportSource.of(
            ReportedBucket.TIERS,
            ViewType.SLOW_MS,
            () -> status(MeasureTiers.UNCHECKED).map(this::tiers)));
  }

  private Future<MeasureTiers.Status> status(MeasureTiers query) {
    return cluster.image().tiers().topics().isEmpty()
        ? Future.failedFuture("there is no tiered topic")
        : bus.request(LogAddresses.TIER_STATUS, query);
  }

  /** The last check: a report can't wait for the next one. */
  private Future<ReportedBucket> bucket() {
    long nowMs = Clock.SYSTEM.nowMs();
    if (cluster.image().tiers().topics().isEmpty() || nowMs - checkedMs > 2 * CHECK_MS) {
      bucket = Future.failedFuture("not checked lately");
      checkedMs = Long.MIN_VALUE / 2;
    }
    if (nowMs - checkedMs >= (isInDoubt ? RECHECK_MS : CHECK_MS)) {
      checkedMs = nowMs;
      status(MeasureTiers.CHECKED)
          .onSuccess(
              status -> {
                isInDoubt = !status.bucketProblem().isEmpty();
                bucket = Future.succeededFuture(new ReportedBucket(status.bucketProblem()));
              });
    }
    return bucket;
  }

  private Map<String, Map<Integer, ReportedTier>> tiers(MeasureTiers.Status status) {
    isInDoubt |= status.failedCalls() != failedCalls;
    failedCalls = status.failedCalls();
    Map<String, Map<Integer, ReportedTier>> topics = new HashMap<>();
    for (MeasureTiers.Partition it : status.partitions()) {
      long ageMs = it.oldestWaitingMs();
      topics
          .computeIfAbsent(it.id().topic(), first -> new HashMap<>())
          .put(
              it.id().partition(),
              new ReportedTier(
                  it.startOffset(),
                  it.localStartOffset(),
                  it.uploadedEndOffset(),
                  it.bucketBytes(),
                  it.localBytes(),
                  it.waitingBytes(),
                  ageMs < MINUTE_MS ? ageMs : ageMs - ageMs % MINUTE_MS, // Only changes are sent.
                  it.problem(),
                  it.isManifestRead()));
    }
    return topics;
  }
}
