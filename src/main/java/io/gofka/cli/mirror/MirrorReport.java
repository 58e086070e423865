package io.gofka.cli.mirror;

import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.Counts;
import io.gofka.cli.text.Printable;
import io.gofka.cli.text.TextTable;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Mirrors as text and as JSON. */
final class MirrorReport {
  private MirrorReport() {}

  static void printList(List<DescribedMirror> mirrors, PrintWriter out) {
    TextTable table = new TextTable("MIRROR", "SOURCE", "TOPICS");
    mirrors.forEach(mirror -> table.add(mirror.name(), mirror.source(), summary(mirror)));
    table.print(out);
  }

  static void print(DescribedMirror mirror, PrintWriter out) {
    out.println(Printable.of(mirror.name() + ": " + summary(mirror) + " from " + mirror.source()));
    if (!mirror.topicPattern().equals(MirrorImage.DEFAULT_TOPICS)) {
      out.println("Topics: " + Printable.of(mirror.topicPattern()));
    }
    if (!mirror.excludePattern().isEmpty()) {
      out.println("Excluded: " + Printable.of(mirror.excludePattern()));
    }
    if (!mirror.groupPattern().equals(MirrorImage.DEFAULT_GROUPS)) {
      out.println("Groups: " + Printable.of(mirror.groupPattern()));
    }
    if (mirror.acls()) {
      out.println("ACLs: as at the source");
    }
    if (mirror.throttleBytesPerSecond() != MirrorImage.NO_THROTTLE) {
      out.println("Throttle: " + Bytes.text(mirror.throttleBytesPerSecond()) + "/s per broker");
    }
    if (!mirror.topics().isEmpty()) {
      out.println();
      printTopics(mirror.topics(), out);
    }
  }

  private static void printTopics(List<DescribedMirrorTopic> topics, PrintWriter out) {
    TextTable table = new TextTable("TOPIC", "PARTITIONS", "STATE").numbers("PARTITIONS");
    for (DescribedMirrorTopic topic : topics) {
      String reason = isStopped(topic) ? ": " + word(StopReason.of(topic.stopReason())) : "";
      table.add(topic.name(), topic.partitionCount(), shownState(topic) + reason);
    }
    table.print(out);
    for (DescribedMirrorTopic topic : topics) {
      if (isStopped(topic) && !topic.detail().isEmpty()) {
        out.println(Printable.of(topic.name() + ": " + topic.detail()));
      }
    }
  }

  /** Such as "2 copying, 1 stopped". */
  private static String summary(DescribedMirror mirror) {
    TreeMap<String, Long> counts = new TreeMap<>();
    mirror.topics().forEach(topic -> counts.merge(shownState(topic), 1L, Long::sum));
    return counts.isEmpty()
        ? "no topics"
        : counts.entrySet().stream()
            .map(state -> Counts.text(state.getValue()) + " " + state.getKey())
            .collect(
                Collectors.joining(", ", Counts.of(mirror.topics().size(), "topic") + " (", ")"));
  }

  private static boolean isStopped(DescribedMirrorTopic topic) {
    return topic.state() == State.STOPPED.code();
  }

  private static String shownState(DescribedMirrorTopic topic) {
    State state = State.of(topic.state());
    return state == State.COPYING && topic.unsure() ? "unsure" : word(state);
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  static JsonObject json(DescribedMirror mirror) {
    return new JsonObject()
        .put("name", mirror.name())
        .put("source", mirror.source())
        .put("sourceClusterId", mirror.sourceClusterId())
        .put("hasSourceConfig", mirror.hasClientProperties())
        .put("topicPattern", mirror.topicPattern())
        .put("excludePattern", mirror.excludePattern())
        .put("groupPattern", mirror.groupPattern())
        .put("acls", mirror.acls())
        .put("throttleBytesPerSecond", mirror.throttleBytesPerSecond())
        .put("topics", new JsonArray(mirror.topics().stream().map(MirrorReport::json).toList()));
  }

  private static JsonObject json(DescribedMirrorTopic topic) {
    return new JsonObject()
        .put("name", topic.name())
        .put("partitions", topic.partitionCount())
        .put("state", word(State.of(topic.state())))
        .put("reason", isStopped(topic) ? word(StopReason.of(topic.stopReason())) : null)
        .put("detail", isStopped(topic) ? topic.detail() : null)
        .put("unsure", topic.unsure());
  }
}
