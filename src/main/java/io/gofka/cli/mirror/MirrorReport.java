package io.gofka.cli.mirror;

import io.gofka.cli.text.Ages;
import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.TextTable;
import io.gofka.common.Counts;
import io.gofka.common.ShellCommand;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.status.MirrorStatus;
import io.gofka.mirror.status.MirrorStatus.Activity;
import io.gofka.mirror.status.TopicState;
import io.gofka.mirror.status.TopicStatus;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Mirrors as text and as JSON. */
final class MirrorReport {
  /** An older answer of the source is shown with its age. */
  private static final long MAX_CURRENT_MS = 10_000;

  private MirrorReport() {}

  static void printList(List<MirrorStatus> mirrors, PrintWriter out) {
    TextTable table = new TextTable("MIRROR", "TOPICS", "STATE").numbers("TOPICS");
    mirrors.forEach(
        it -> table.add(it.mirror().name(), Counts.text(it.topics().size()), headline(it)));
    table.print(out);
  }

  static void print(MirrorStatus status, PrintWriter out) {
    DescribedMirror mirror = status.mirror();
    out.println(mirror.name() + ": " + headline(status));
    if (isRestore(mirror)) {
      out.println(
          "Topics: "
              + status.topics().stream().map(TopicStatus::name).collect(Collectors.joining(", ")));
      out.println(
          "Unless `gofka backup restore` is running, repeat that command, or give up with `"
              + ShellCommand.of("gofka mirror remove %s --delete-topics", mirror.name())
              + "`.");
      return;
    }
    if (!mirror.topicPattern().equals(MirrorImage.DEFAULT_TOPICS)) {
      out.println("Topics: " + mirror.topicPattern());
    }
    if (!mirror.excludePattern().isEmpty()) {
      out.println("Excluded: " + mirror.excludePattern());
    }
    if (!mirror.groupPattern().equals(MirrorImage.DEFAULT_GROUPS)) {
      out.println("Groups: " + mirror.groupPattern());
    }
    if (mirror.acls()) {
      var ended = List.of(TopicState.PROMOTING, TopicState.PROMOTED);
      boolean hasEnded = status.topics().stream().anyMatch(it -> ended.contains(it.state()));
      out.println("ACLs: included" + (hasEnded ? ", only for topics that are still copied" : ""));
    }
    if (mirror.throttleBytesPerSecond() != MirrorImage.NO_THROTTLE) {
      out.println("Throttle: " + Bytes.text(mirror.throttleBytesPerSecond()) + "/s per broker");
    }
    if (!status.topics().isEmpty()) {
      out.println();
      printTopics(status.topics(), out);
    }
    List<String> notes = notes(status);
    if (!notes.isEmpty()) {
      out.println();
      notes.forEach(out::println);
    }
  }

  static List<String> created(MirrorStatus status) {
    List<TopicStatus> topics = status.followed();
    String first =
        "Mirror '%s' copies %s (%s) and the offsets of %s from %s."
            .formatted(
                status.mirror().name(),
                Counts.of(topics.size(), "topic"),
                Counts.of(topics.stream().mapToLong(TopicStatus::partitions).sum(), "partition"),
                Counts.of(status.groups(), "group"),
                status.mirror().source());
    List<String> lines = new ArrayList<>(List.of(first));
    lines.addAll(notes(status));
    if (status.topics().isEmpty()) {
      lines.add("The source has no such topic that the mirror may see.");
    }
    return lines;
  }

  static boolean isRestore(DescribedMirror mirror) {
    return mirror.source().startsWith(MirrorImage.RESTORED_POINT);
  }

  private static String headline(MirrorStatus status) {
    if (isRestore(status.mirror())) {
      return "unfinished restore of the " + status.mirror().source();
    }
    StringBuilder text = new StringBuilder(status.activity().text(status.mirror().source()));
    if (status.offsetsBehind().isPresent()) {
      text.append(", ").append(Counts.of(status.offsetsBehind().getAsLong(), "offset"));
      long ageMs = status.answerAgeMs().orElse(0);
      boolean isOld = status.activity() == Activity.PAUSED || ageMs > MAX_CURRENT_MS;
      text.append(isOld ? " behind as of " + age(ageMs) + " ago" : " behind");
    } else if (!status.followed().isEmpty()) {
      text.append(", lag unknown");
    }
    Map<TopicState, Long> counts = new EnumMap<>(TopicState.class);
    status.topics().forEach(topic -> counts.merge(topic.state(), 1L, Long::sum));
    counts.remove(status.activity() == Activity.PAUSED ? TopicState.PAUSED : TopicState.COPYING);
    counts.forEach((state, count) -> text.append("; " + Counts.text(count) + " " + state.label()));
    long skipped = status.topics().stream().mapToLong(TopicStatus::skipped).sum();
    if (skipped > 0) {
      text.append("; " + Counts.of(skipped, "offset") + " skipped");
    }
    status
        .offsetsAgeMs()
        .ifPresent(ms -> text.append("; group offsets copied " + age(ms) + " ago"));
    return text.toString();
  }

  private static void printTopics(List<TopicStatus> topics, PrintWriter out) {
    TextTable table =
        new TextTable("TOPIC", "PARTITIONS", "STATE", "OFFSETS BEHIND", "TIME BEHIND")
            .numbers("PARTITIONS", "OFFSETS BEHIND", "TIME BEHIND");
    for (TopicStatus topic : topics) {
      boolean exists = topic.partitions() > 0;
      String none = exists && topic.state().isFollowed() ? "unknown" : "-";
      table.add(
          topic.name(),
          exists ? Counts.text(topic.partitions()) : "-",
          topic.state().label(),
          topic.offsetsBehind().isPresent() ? Counts.text(topic.offsetsBehind().getAsLong()) : none,
          topic.behindMs().isPresent() ? age(topic.behindMs().getAsLong()) : none);
    }
    table.print(out);
  }

  /** Those of the mirror, then those of its topics; one that several topics have comes once. */
  static List<String> notes(MirrorStatus status) {
    Map<String, List<String>> topics = new LinkedHashMap<>();
    for (TopicStatus topic : status.topics()) {
      topic
          .notes()
          .forEach(it -> topics.computeIfAbsent(it, first -> new ArrayList<>()).add(topic.name()));
    }
    List<String> notes = new ArrayList<>(status.notes());
    topics.forEach(
        (note, names) -> {
          String more =
              names.size() > 1 ? " and " + Counts.of(names.size() - 1, "other topic") : "";
          notes.add(names.get(0) + more + ": " + note);
        });
    return notes;
  }

  /** In whole seconds: a copy that is up to date is asked twice a second. */
  private static String age(long ms) {
    return Ages.text(Duration.ofSeconds(ms / 1_000));
  }

  static JsonObject json(MirrorStatus status) {
    DescribedMirror mirror = status.mirror();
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
        .put("state", status.activity().name().toLowerCase(Locale.ROOT))
        .put("recordsBehind", orNull(status.offsetsBehind()))
        .put("timeBehindMs", orNull(status.behindMs()))
        .put("sourceAnswerAgeMs", orNull(status.answerAgeMs()))
        .put("groupOffsetsAgeMs", orNull(status.offsetsAgeMs()))
        .put("groups", status.groups())
        .put("notes", new JsonArray(status.notes()))
        .put("topics", new JsonArray(status.topics().stream().map(MirrorReport::json).toList()));
  }

  private static JsonObject json(TopicStatus topic) {
    return new JsonObject()
        .put("name", topic.name())
        .put("partitions", topic.partitions())
        .put("state", topic.state().label())
        .put("recordsBehind", orNull(topic.offsetsBehind()))
        .put("timeBehindMs", orNull(topic.behindMs()))
        .put("skippedRecords", topic.skipped())
        .put("notes", new JsonArray(topic.notes()));
  }

  private static Long orNull(OptionalLong value) {
    return value.isPresent() ? value.getAsLong() : null;
  }
}
