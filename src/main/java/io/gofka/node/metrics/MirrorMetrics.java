package io.gofka.node.metrics;

import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.mirror.status.TopicStatus;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** The lags of the mirrored partitions that this broker leads, and the stopped topics. */
final class MirrorMetrics {
  /** Topics that get series. */
  static final int MAX_TOPICS = 1_000;

  private record Lag(String mirror, String topic, OptionalLong offsets, long ms) {}

  private MirrorMetrics() {}

  static String text(List<DescribedMirror> mirrors) {
    List<Lag> all = new ArrayList<>();
    for (DescribedMirror mirror : mirrors) {
      for (DescribedMirrorTopic topic : mirror.topics()) {
        if (topic.state() == State.COPYING.code() && !topic.partitions().isEmpty()) {
          long ms = TopicStatus.behindMs(topic).orElseThrow();
          all.add(new Lag(mirror.name(), topic.name(), TopicStatus.offsetsBehind(topic), ms));
        }
      }
    }
    List<Lag> kept =
        all.stream()
            .sorted(Comparator.comparingLong(Lag::ms).reversed())
            .limit(MAX_TOPICS)
            .toList();
    MetricsText text = new MetricsText();
    text.gauge(
        "gofka_mirror_lag_offsets",
        "Offsets that the partitions led by this broker were behind at the source's last answer.");
    for (Lag lag : kept) {
      lag.offsets.ifPresent(
          it -> text.sample("mirror", lag.mirror, "topic", lag.topic, (double) it));
    }
    text.gauge(
        "gofka_mirror_lag_seconds",
        "Seconds that the mirrored partitions led by this broker are behind the source.");
    kept.forEach(lag -> text.sample("mirror", lag.mirror, "topic", lag.topic, lag.ms / 1e3));
    text.gauge("gofka_mirror_stopped_topics", "Topics that the mirror has stopped copying.");
    for (DescribedMirror mirror : mirrors) {
      var stopped = mirror.topics().stream().filter(it -> it.state() == State.STOPPED.code());
      text.sample("mirror", mirror.name(), (double) stopped.count());
    }
    text.gauge(
        "gofka_metrics_omitted_mirror_lags", "Mirrored topics that were left out by a limit.");
    return text.sample(all.size() - kept.size()).toString();
  }
}
