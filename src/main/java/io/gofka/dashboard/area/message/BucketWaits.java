package io.gofka.dashboard.area.message;

import io.gofka.client.value.Place;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.message.Lane.Window;
import io.gofka.dashboard.area.topic.TieredTopics;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.log.message.ReadResult;
import io.gofka.platform.security.Operation;
import io.gofka.tools.tiered.ReportedTier;
import io.gofka.tools.tiered.TieredTopic;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Says why records that are only in the bucket don't arrive. The client can't: it gets no reason,
 * and tries again without end.
 */
public record BucketWaits(DashboardContext context, Caller caller, String topic) {
  /** A read that takes longer is explained. */
  static final long SLOW_MS = 3_000;

  /** Of {@link #SLOW_MS} each, for a call while no broker knows of a problem. */
  private static final int MAX_WAITS = 5;

  /** Empty if all windows begin on their leaders' disks. */
  Optional<String> why(Collection<Window> windows) {
    return tiered()
        .flatMap(
            tiered ->
                windows.stream()
                    .filter(window -> isInBucket(tiered.led().get(window.partition()), window))
                    .findFirst()
                    .map(window -> said(topic, window.partition()) + " " + cause(tiered)));
  }

  /** Leaders report only while somebody looks at a view. The metadata tells what is uploaded. */
  private Optional<String> withoutReport(Collection<Window> windows) {
    var image = context.cluster().image();
    return windows.stream()
        .filter(window -> tiered().map(it -> it.led().get(window.partition())).isEmpty())
        .filter(
            window ->
                image
                    .topic(topic)
                    .flatMap(it -> image.tiers().pointer(it.partition(window.partition())))
                    .filter(it -> window.from() < it.endOffset())
                    .isPresent())
        .findFirst()
        .map(window -> said(topic, window.partition()));
  }

  static String said(String topic, int partition) {
    return "Records of " + topic + "-" + partition + " don't arrive from the bucket.";
  }

  /** Whether a leader's read is empty only because the bucket has failed or not answered yet. */
  public static boolean isLate(
      Cluster cluster, TopicIdPartition partition, long offset, ReadResult result) {
    return cluster
            .image()
            .tiers()
            .pointer(partition)
            .filter(it -> offset < it.endOffset())
            .isPresent()
        && (result.error() == ErrorCode.KAFKA_STORAGE_ERROR
            || (result.error() == ErrorCode.NONE
                && !((ByteBuf) result.records().part()).isReadable()));
  }

  /** What finding the offsets of a selection may have to read: nothing, unless it has a time. */
  static List<Window> beginnings(Selection selection, List<Integer> partitions) {
    boolean hasTime = Place.of(selection.from()).isTime() || Place.of(selection.until()).isTime();
    return partitions.stream()
        .filter(all -> hasTime)
        .map(partition -> new Window(partition, 0, 0))
        .toList();
  }

  private static boolean isInBucket(ReportedTier tier, Window window) {
    return tier != null && Math.max(window.from(), tier.startOffset()) < tier.localStartOffset();
  }

  private String cause(TieredTopic tiered) {
    return caller.mayOnCluster(Operation.DESCRIBE)
        ? tiered
            .bucketProblem()
            .orElse("It is slow, or an object is missing or damaged: see the topic's page.")
        : "Users who may describe the cluster see the cause.";
  }

  private Optional<TieredTopic> tiered() {
    var cluster = context.cluster();
    return cluster.image().topic(topic).flatMap(it -> TieredTopics.of(cluster, it));
  }

  /** For a call with the fields topic, partition and offset. It also fails without the leader. */
  static <T> Future<T> limit(DashboardContext context, Arguments asked, Future<T> read) {
    long offset = asked.whole("offset");
    Window window = new Window((int) asked.whole("partition"), offset, offset + 1);
    var leaders = new MissingLeaders(context, asked.caller(), asked.text("topic"));
    return new BucketWaits(context, asked.caller(), asked.text("topic"))
        .limit(List.of(window), leaders.limit(window.partition(), read));
  }

  /**
   * Fails with the reason if the read waits too long for the bucket. It doesn't cancel the read.
   */
  <T> Future<T> limit(List<Window> windows, Future<T> read) {
    Promise<T> answer = Promise.promise();
    int[] waits = {0};
    long timer =
        context
            .vertx()
            .setPeriodic(
                SLOW_MS,
                due -> {
                  if (++waits[0] >= MAX_WAITS
                      || tiered().flatMap(TieredTopic::bucketProblem).isPresent()) {
                    why(windows)
                        .or(() -> withoutReport(windows))
                        .ifPresent(why -> answer.tryFail(Refused.unavailable(why)));
                  }
                });
    read.onComplete(answer::tryComplete, answer::tryFail);
    return answer.future().andThen(done -> context.vertx().cancelTimer(timer));
  }
}
