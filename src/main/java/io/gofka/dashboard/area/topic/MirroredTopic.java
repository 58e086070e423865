package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.report.ReportedMirroredTopic;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.status.TopicState;
import io.gofka.platform.security.Operation;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A topic that is mirrored and not promoted, from the metadata and the reports of all brokers.
 *
 * @param parts of the brokers that report
 */
public record MirroredTopic(
    TopicImage topic, MirrorImage mirror, TopicState state, List<ReportedMirroredTopic> parts) {
  /** Time for a source to restart or to change its leaders. */
  private static final long LONG_PAUSE_SECONDS = 60;

  public static Optional<MirroredTopic> of(Cluster cluster, TopicImage topic) {
    return cluster
        .image()
        .mirrors()
        .topic(topic.id())
        .filter(MirroredTopicImage::isReadOnly)
        .map(stored -> of(cluster, topic, stored));
  }

  private static MirroredTopic of(Cluster cluster, TopicImage topic, MirroredTopicImage stored) {
    List<ReportedMirroredTopic> parts =
        cluster.nodes().values().stream()
            .filter(node -> node.lost().isEmpty())
            .flatMap(
                node ->
                    node
                        .find(ReportedMirroredTopic.SECTION)
                        .map(all -> all.get(topic.name()))
                        .stream())
            .toList();
    boolean isPaused = parts.stream().anyMatch(ReportedMirroredTopic::paused);
    return new MirroredTopic(
        topic,
        cluster.image().mirrors().mirror(stored.mirror()).orElseThrow(),
        TopicState.of(stored.state(), stored.reason(), stored.unsure(), isPaused),
        parts);
  }

  /** How much it needs somebody: 3 stopped, 2 paused for long, 1 unsure, 0 not at all. */
  public int weight() {
    if (state == TopicState.PAUSED) {
      return parts.stream().anyMatch(it -> it.seconds().orElse(0L) >= LONG_PAUSE_SECONDS) ? 2 : 0;
    }
    return state.isStopped() ? 3 : state == TopicState.UNSURE ? 1 : 0;
  }

  /** Causes and remedies, in the words of the command line. */
  public List<String> notes() {
    return parts.stream().flatMap(part -> part.notes().stream()).distinct().toList();
  }

  /**
   * {@code {name, state, level, records, seconds}}; a lag is missing until all leaders report it.
   */
  JsonObject brief() {
    boolean warns = state == TopicState.PAUSED || state == TopicState.UNSURE;
    JsonObject shown =
        new JsonObject()
            .put("name", mirror.name())
            .put("state", state.label())
            .put("level", state.isStopped() ? "bad" : warns ? "warn" : "info");
    ofAll(ReportedMirroredTopic::records)
        .reduce(Long::sum)
        .ifPresent(sum -> shown.put("records", sum));
    ofAll(ReportedMirroredTopic::seconds)
        .reduce(Long::max)
        .ifPresent(most -> shown.put("seconds", most));
    return shown;
  }

  private Stream<Long> ofAll(Function<ReportedMirroredTopic, Optional<Long>> lag) {
    int known = parts.stream().mapToInt(it -> lag.apply(it).isEmpty() ? 0 : it.partitions()).sum();
    return known == topic.partitions().size() && state.isFollowed()
        ? parts.stream().flatMap(part -> lag.apply(part).stream())
        : Stream.empty();
  }

  /** Also {@code source} and {@code notes}, for those who may see the status of mirrors. */
  JsonObject shown(Caller caller) {
    return caller.mayOnCluster(Operation.DESCRIBE)
        ? brief().put("source", mirror.source()).put("notes", new JsonArray(notes()))
        : brief();
  }
}
