package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.ShardRequests;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.copy.CopyLag;
import io.gofka.mirror.copy.MirrorFetcher;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorPartition;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.gofka.protocol.message.DescribeMirrorsResponse.MirrorProblem;
import io.gofka.protocol.message.DescribeMirrorsResponse.MirrorRound;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Builds one answer about the mirrors, with this broker's part of their progress. */
final class LocalProgress {
  private static final long UNKNOWN = -1;

  /** Limits on the problems in an answer; some of their text comes from the source. */
  private static final int MAX_PROBLEMS = 10_000;

  private static final int MAX_PROBLEM_CHARS = 1_000;

  private final BrokerContext broker;
  private final ClusterImage image;
  private final long nowMs;
  private final long timestampMs;
  private final List<DescribedMirror> mirrors = new ArrayList<>();
  private final Map<FindOffsets.Query, DescribedMirrorPartition> led = new LinkedHashMap<>();

  LocalProgress(BrokerContext broker, Clock clock) {
    this.nowMs = clock.nowMs();
    this.timestampMs = clock.timestampMs();
    this.broker = broker;
    this.image = broker.image().get();
  }

  void add(MirrorImage mirror, MirrorFetcher fetcher, Optional<LastRound> round) {
    Map<TopicIdPartition, CopyLag> lags = fetcher.lags();
    mirrors.add(
        new DescribedMirror()
            .name(mirror.name())
            .source(mirror.source())
            .sourceClusterId(mirror.sourceClusterId())
            .hasClientProperties(!mirror.clientProperties().isEmpty())
            .topicPattern(mirror.topics())
            .excludePattern(mirror.exclude())
            .groupPattern(mirror.groups())
            .acls(mirror.acls())
            .throttleBytesPerSecond(mirror.throttleBytesPerSecond())
            .lastRound(
                round
                    .filter(it -> it.version() == mirror.version())
                    .map(this::describe)
                    .orElse(null))
            .topics(
                image.mirrors().topicsOf(mirror.name()).stream()
                    .map(topic -> describe(topic, lags))
                    .map(topic -> topic.aborted(fetcher.aborted(topic.topicId())))
                    .sorted(Comparator.comparing(topic -> topic.name()))
                    .toList()));
  }

  private MirrorRound describe(LastRound round) {
    return new MirrorRound()
        .ageMs(nowMs - round.endedAtMs())
        .offsetsAgeMs(ageMs(round.offsetsCopiedAtMs()))
        .groupCount(round.groups())
        .problems(
            round.problems().stream()
                .limit(MAX_PROBLEMS)
                .map(
                    it ->
                        new MirrorProblem()
                            .kind(it.kind().name())
                            .topic(it.topic())
                            .message(cut(it.message())))
                .toList());
  }

  private DescribedMirrorTopic describe(
      MirroredTopicImage topic, Map<TopicIdPartition, CopyLag> lags) {
    TopicImage local = image.topic(topic.topicId()).orElseThrow();
    var described =
        new DescribedMirrorTopic()
            .name(local.name())
            .topicId(local.id())
            .partitionCount(local.partitions().size())
            .state(topic.state().code())
            .stopReason(topic.reason().code())
            .detail(topic.detail())
            .unsure(topic.unsure())
            .skipped(
                topic.skips().values().stream().mapToLong(MirroredTopicImage.Skip::count).sum())
            .storedCompleteAgeMs(Math.max(0, timestampMs - topic.completeAtMs()));
    for (int index = 0; index < local.partitions().size(); index++) {
      CopyLag lag = lags.get(local.partition(index));
      if (lag != null) {
        int epoch = local.partitions().get(index).leaderEpoch();
        DescribedMirrorPartition partition = describe(lag).index(index).leaderEpoch(epoch);
        described.partitions().add(partition);
        led.put(
            new FindOffsets.Query(local.partition(index), epoch, FindOffsets.LATEST), partition);
      }
    }
    return described;
  }

  private DescribedMirrorPartition describe(CopyLag lag) {
    return new DescribedMirrorPartition()
        .offsetsBehind(lag.offsets().orElse(UNKNOWN))
        .answerAgeMs(ageMs(lag.answeredAtMs()))
        .completeAgeMs(ageMs(lag.completeAtMs()))
        .caughtUp(lag.isCaughtUp())
        .problem(cut(lag.problem()));
  }

  private long ageMs(OptionalLong atMs) {
    return atMs.isPresent() ? nowMs - atMs.getAsLong() : UNKNOWN;
  }

  static String cut(String text) {
    return text.length() > MAX_PROBLEM_CHARS ? text.substring(0, MAX_PROBLEM_CHARS) + "…" : text;
  }

  /** Adds the high watermarks. They are read after the lags, so they cover what these report. */
  Future<DescribeMirrorsResponse> answer() {
    var latest =
        new ShardRequests<FindOffsets.Query, FindOffsets, FindOffsets.Found>(
            broker,
            LogAddresses.LOG_FIND_OFFSETS,
            FindOffsets.Query::partition,
            queries -> new FindOffsets(queries, IsolationLevel.READ_UNCOMMITTED),
            (query, error) ->
                new FindOffsets.Found(query.partition(), error.errorCode(), -1, -1, -1));
    List<FindOffsets.Query> queries = List.copyOf(led.keySet());
    return latest
        .ask(queries)
        .map(
            found -> {
              for (int i = 0; i < queries.size(); i++) {
                DescribedMirrorPartition partition = led.get(queries.get(i));
                if (found.get(i).error() == ErrorCode.NONE) {
                  partition.highWatermark(found.get(i).offset());
                } else {
                  // The end of a new leader's log may not be committed yet.
                  partition.completeAgeMs(UNKNOWN).caughtUp(false);
                }
              }
              return new DescribeMirrorsResponse()
                  .metadataOffset(image.metadataOffset())
                  .mirrors(mirrors);
            });
  }
}
