package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.dashboard.report.ReportedMirroredTopic;
import io.gofka.mirror.api.MirrorAddresses;
import io.gofka.mirror.status.MirrorStatus;
import io.gofka.mirror.status.TopicState;
import io.gofka.mirror.status.TopicStatus;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads this broker's part of the mirrored topics. */
record MirrorSource(Bus bus, Cluster cluster)
    implements ReportSource<Map<String, ReportedMirroredTopic>> {
  @Override
  public Section<Map<String, ReportedMirroredTopic>> section() {
    return ReportedMirroredTopic.SECTION;
  }

  @Override
  public long everyMs() {
    return ViewType.SLOW_MS;
  }

  @Override
  public Future<Map<String, ReportedMirroredTopic>> read(JsonObject interest) {
    return cluster.image().mirrors().byName().isEmpty()
        ? Future.failedFuture("there is no mirror")
        : bus.request(MirrorAddresses.MIRROR_PROGRESS, new DescribeMirrorsRequest())
            .map(MirrorSource::topics);
  }

  static Map<String, ReportedMirroredTopic> topics(DescribeMirrorsResponse own) {
    Map<String, ReportedMirroredTopic> topics = new HashMap<>();
    for (var described : own.mirrors()) {
      // The other partitions are in the reports of other brokers.
      described.topics().forEach(topic -> topic.partitionCount(topic.partitions().size()));
      MirrorStatus mirror = MirrorStatus.of(described);
      for (TopicStatus topic : mirror.topics()) {
        boolean isPaused = topic.state() == TopicState.PAUSED;
        List<String> ofMirror = isPaused ? mirror.notes() : List.of();
        topics.put(
            topic.name(),
            new ReportedMirroredTopic(
                topic.partitions(),
                isPaused,
                topic.offsetsBehind().stream().boxed().findAny(),
                topic.behindMs().stream().mapToObj(ms -> ms / 1_000).findAny(),
                Stream.concat(ofMirror.stream(), topic.notes().stream()).toList()));
      }
    }
    return topics;
  }
}
