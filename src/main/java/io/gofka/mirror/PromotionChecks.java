package io.gofka.mirror;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.plan.MetricsTopics;
import io.gofka.mirror.plan.MirrorPlan;
import io.gofka.mirror.plan.PlannedPromotion;
import io.gofka.mirror.plan.PlannedPromotion.Ends;
import io.gofka.protocol.PromotionStep;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.PromoteMirrorResponse;
import io.gofka.protocol.message.PromoteMirrorResponse.CheckedTopic;
import io.gofka.protocol.message.PromoteMirrorResponse.DifferentOffset;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Looks at the source for the planned promotions of one mirror. It ends no topic: the client does
 * that. One round runs at a time. Confined to the event loop of the rounds.
 */
final class PromotionChecks {
  /** A longer round goes on, and answers the client's next request, which follows at once. */
  private static final long MAX_ANSWER_MS = 2_000;

  private static final String UNFINISHED =
      "The clusters are still being read; the source may be gone.";

  /** Before a client is told to ask again. */
  private static final long PAUSE_MS = 500;

  private final MirrorRound round;

  /** The topics of the running round. */
  private Predicate<String> asked;

  /** Since when a partition has been quiet holds for all promotions. */
  private final PlannedPromotion rules = new PlannedPromotion(topic -> asked.test(topic));

  private PromoteMirrorRequest running;
  private Future<PromoteMirrorResponse> answer = Future.succeededFuture();

  PromotionChecks(MirrorRound round) {
    this.round = round;
  }

  Future<PromoteMirrorResponse> answer(PromoteMirrorRequest request) {
    if (answer.isComplete()) {
      running = request;
      boolean isCheck = request.step() == PromotionStep.CHECK.code();
      answer =
          Future.succeededFuture().compose(begun -> isCheck ? check(request) : recheck(request));
    }
    if (!request.equals(running)) {
      return waiting(List.of("Another promotion of this mirror is being checked."));
    }
    Promise<PromoteMirrorResponse> inTime = Promise.promise();
    var unfinished = new PromoteMirrorResponse().waiting(List.of(UNFINISHED));
    long timer = round.loop().after(MAX_ANSWER_MS, () -> inTime.tryComplete(unfinished));
    answer.onComplete(inTime::tryComplete, inTime::tryFail);
    return inTime.future().onComplete(answered -> round.loop().cancel(timer));
  }

  private Future<PromoteMirrorResponse> check(PromoteMirrorRequest request) {
    asked = MetricsTopics.promotedBy(request.topics());
    ClusterImage image = round.broker().image().get();
    List<TopicImage> topics =
        image.mirrors().topicsOf(round.name()).stream()
            .filter(topic -> topic.state() == State.COPYING)
            .map(topic -> image.topicsById().get(topic.topicId()))
            .filter(topic -> asked.test(topic.name()))
            .toList();
    return ends(image, topics)
        .compose(
            ends ->
                round
                    .run(image, MirrorRound.Purpose.PROMOTE)
                    .transform(
                        done ->
                            done.failed()
                                ? waiting(
                                    List.of(
                                        "This cluster can't be read: " + done.cause().getMessage()))
                                : judge(topics, ends, done.result())));
  }

  private Future<PromoteMirrorResponse> judge(
      List<TopicImage> topics, Ends ends, MirrorRound.Result found) {
    return round
        .onWorker(
            () ->
                rules.onViews(
                    found.mirror(), ends, found.source(), found.local(), found.timestampMs()))
        .compose(
            verdict ->
                switch (verdict) {
                  case PlannedPromotion.Refused(List<String> reasons) ->
                      throw new ApiException(
                          ErrorCode.POLICY_VIOLATION, LocalProgress.cut(String.join(" ", reasons)));
                  case PlannedPromotion.Waiting waiting -> {
                    List<String> reasons = new ArrayList<>(waiting.reasons());
                    found.failures().stream()
                        .limit(1)
                        .map(MirrorPlan.Problem::message)
                        .forEach(reasons::add);
                    yield waiting(reasons);
                  }
                  case PlannedPromotion.Ready ready ->
                      Future.succeededFuture(
                          describe(topics, ends)
                              .groupCount(ready.groups())
                              .differentOffsets(
                                  ready.differences().stream()
                                      .map(PromotionChecks::describe)
                                      .toList()));
                });
  }

  private Future<PromoteMirrorResponse> recheck(PromoteMirrorRequest request) {
    ClusterImage image = round.broker().image().get();
    List<TopicImage> topics =
        request.topicIds().stream().distinct().flatMap(id -> image.topic(id).stream()).toList();
    return ends(image, topics)
        .compose(
            ends ->
                ends.offsets().value().isPresent()
                    ? Future.succeededFuture(describe(topics, ends))
                    : waiting(
                        List.of(
                            "The source's offsets can't be read: " + ends.offsets().failure())));
  }

  private Future<Ends> ends(ClusterImage image, List<TopicImage> topics) {
    MirrorImage mirror = image.mirrors().mirror(round.name()).orElseThrow();
    var partitions = topics.stream().flatMap(topic -> partitions(topic).stream()).toList();
    return MirrorRound.future(round.links().sourceEnds(mirror, partitions, round.loop()));
  }

  private static List<TopicPartition> partitions(TopicImage topic) {
    return IntStream.range(0, topic.partitions().size())
        .mapToObj(i -> new TopicPartition(topic.name(), i))
        .toList();
  }

  private static PromoteMirrorResponse describe(List<TopicImage> topics, Ends ends) {
    var offsets = ends.offsets().value().orElseThrow();
    var answer = new PromoteMirrorResponse();
    for (TopicImage topic : topics) {
      long sum = partitions(topic).stream().mapToLong(it -> offsets.get(it).highWatermark()).sum();
      answer.topics().add(new CheckedTopic().name(topic.name()).topicId(topic.id()).sourceEnd(sum));
    }
    return answer;
  }

  private static DifferentOffset describe(PlannedPromotion.Difference difference) {
    return new DifferentOffset()
        .group(difference.group())
        .topic(difference.partition().topic())
        .partition(difference.partition().partition())
        .offset(difference.here())
        .sourceOffset(difference.source());
  }

  private Future<PromoteMirrorResponse> waiting(List<String> reasons) {
    Promise<Void> paused = Promise.promise();
    round.loop().after(PAUSE_MS, paused::complete);
    return paused
        .future()
        .map(
            new PromoteMirrorResponse().waiting(reasons.stream().map(LocalProgress::cut).toList()));
  }
}
