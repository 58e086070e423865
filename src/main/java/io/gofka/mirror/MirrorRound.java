package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.LocalView;
import io.gofka.mirror.plan.MirrorPlan;
import io.gofka.mirror.plan.SourceView;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.Callable;

/**
 * Reads both clusters of one mirror, compares them, and carries out the plan. Any broker may do
 * that, also while another broker does. Confined to its event loop.
 */
record MirrorRound(String name, BrokerContext broker, Loop loop, MirrorLinks links) {
  private static final Pool COMPARISONS = Pool.background("gofka-mirror-plans", 1);

  enum Purpose {
    COPY,
    /** Also commits the offsets that are equal, so that they don't expire here. */
    RENEW_OFFSETS,
    /** Also finds the transactions that are about to change group offsets at the source. */
    PROMOTE
  }

  /**
   * Both clusters as they were before the steps.
   *
   * @param timestampMs wall clock of the comparison
   * @param failures the steps that were not carried out, and why
   * @param copiedGroups how many have offsets of the source; empty if the groups can't be read
   */
  record Result(
      MirrorImage mirror,
      Listing<SourceView> source,
      LocalView local,
      long timestampMs,
      MirrorPlan plan,
      List<MirrorPlan.Problem> failures,
      OptionalInt copiedGroups) {}

  /**
   * Fails only if no broker of this cluster answers.
   *
   * @param image has the mirror, and is older than everything that was read from the source
   */
  Future<Result> run(ClusterImage image, Purpose purpose) {
    // In this order, as LocalView requires.
    return Future.succeededFuture()
        .compose(begun -> future(localGroups(mirror(image))))
        .compose(
            groups ->
                future(links.readSource(mirror(image), image, purpose == Purpose.PROMOTE))
                    .compose(there -> finish(image, groups, there, purpose)));
  }

  private record LocalGroups(
      Listing<Map<String, GroupView>> committing, Listing<Map<String, GroupView>> sharing) {}

  private Uni<LocalGroups> localGroups(MirrorImage mirror) {
    return Uni.combine()
        .all()
        .unis(links.localGroups(mirror), links.localShareGroups(mirror))
        .with(LocalGroups::new);
  }

  /** A comparison of large clusters would block the event loop. */
  <T> Future<T> onWorker(Callable<T> comparison) {
    Promise<T> done = Promise.promise();
    loop.work(COMPARISONS, comparison, done::complete, done::fail);
    return done.future();
  }

  private MirrorImage mirror(ClusterImage image) {
    return image.mirrors().mirror(name).orElseThrow();
  }

  private Future<Result> finish(
      ClusterImage image, LocalGroups groups, Listing<SourceView> there, Purpose purpose) {
    long timestampMs = loop.timestampMs();
    return future(links.localProgress(name))
        .map(
            it ->
                new LocalView(
                    image,
                    broker.config().get(),
                    progress(it, timestampMs),
                    groups.committing,
                    groups.sharing))
        .compose(local -> compare(there, local, timestampMs, purpose));
  }

  private Future<Result> compare(
      Listing<SourceView> there, LocalView local, long timestampMs, Purpose purpose) {
    MirrorImage mirror = mirror(local.image());
    return onWorker(
            () ->
                purpose == Purpose.RENEW_OFFSETS
                    ? MirrorPlan.renewing(mirror, there, local, timestampMs)
                    : MirrorPlan.of(mirror, there, local, timestampMs))
        .compose(
            plan -> {
              PlanSteps steps = new PlanSteps(name, broker, loop, links, plan);
              return steps
                  .carryOut(timestampMs)
                  .map(
                      failures ->
                          new Result(
                              mirror,
                              there,
                              local,
                              timestampMs,
                              plan,
                              failures,
                              steps.copiedGroups()));
            });
  }

  /**
   * @param askedMs wall clock before the question, so that no time comes out too late
   */
  private static Map<TopicIdPartition, LocalView.Progress> progress(
      DescribedMirror mirror, long askedMs) {
    Map<TopicIdPartition, LocalView.Progress> progress = new HashMap<>();
    for (var topic : mirror.topics()) {
      for (var partition : topic.partitions()) {
        long ageMs = partition.completeAgeMs();
        if (partition.highWatermark() >= 0) {
          progress.put(
              new TopicIdPartition(topic.topicId(), topic.name(), partition.index()),
              new LocalView.Progress(
                  partition.highWatermark(),
                  ageMs < 0 ? OptionalLong.empty() : OptionalLong.of(askedMs - ageMs)));
        }
      }
    }
    return progress;
  }

  static <T> Future<T> future(Uni<T> answer) {
    Promise<T> promise = Promise.promise();
    answer.subscribe().with(promise::complete, promise::fail);
    return promise.future();
  }
}
