package io.gofka.cli.tiered;

import io.gofka.cli.text.Bytes;
import io.gofka.common.Counts;
import io.gofka.common.ShellCommand;
import io.gofka.log.tier.verify.VerifiedPage.State;
import io.gofka.protocol.message.VerifyTierResponse;
import io.gofka.protocol.message.VerifyTierResponse.ObjectProblem;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The output of {@code gofka tiered verify}. As text, each problem is printed when it is found. */
final class VerifyReport {
  static final int MAX_JSON_PROBLEMS = 10_000;
  private static final long PROGRESS_BYTES = 4L << 30;

  private final String topic;
  private final boolean readsContent;
  private final PrintWriter out;
  private final boolean isJson;
  private final JsonArray listed = new JsonArray();

  /** By partition, the offset after its last missing or damaged piece. */
  private final Map<Integer, Long> lostEndOffsets = new TreeMap<>();

  private final Set<Integer> partitionsWithoutLastMeta = new TreeSet<>();
  private boolean hasLostManifest;
  private boolean hasUnreadable;
  private long objectCount;
  private long sizeBytes;
  private long problemCount;

  VerifyReport(String topic, boolean readsContent, PrintWriter out, boolean isJson) {
    this.topic = topic;
    this.readsContent = readsContent;
    this.out = out;
    this.isJson = isJson;
  }

  void add(int partition, VerifyTierResponse page) {
    page.problems().forEach(problem -> addProblem(partition, problem, page.endOffset()));
    long stepsBefore = sizeBytes / PROGRESS_BYTES;
    objectCount += page.objectCount();
    sizeBytes += page.sizeBytes();
    if (readsContent && !isJson && sizeBytes / PROGRESS_BYTES > stepsBefore) {
      out.printf(
          "Read %s so far; partition %s is at offset %s of %s.%n",
          Bytes.text(sizeBytes), partition, page.nextOffset(), page.endOffset());
    }
    out.flush();
  }

  private void addProblem(int partition, ObjectProblem problem, long bucketEndOffset) {
    problemCount++;
    if (problem.state().equals(State.UNREADABLE.text())) {
      hasUnreadable = true;
    } else if (problem.key().endsWith(".manifest")) {
      hasLostManifest = true;
    } else {
      lostEndOffsets.merge(partition, problem.endOffset(), Math::max);
      if (problem.key().endsWith(".meta") && problem.endOffset() == bucketEndOffset) {
        partitionsWithoutLastMeta.add(partition);
      }
    }
    if (!isJson) {
      out.println(line(partition, problem));
    } else if (listed.size() < MAX_JSON_PROBLEMS) {
      listed.add(json(partition, problem));
    }
  }

  private static String line(int partition, ObjectProblem problem) {
    String offsets =
        problem.startOffset() < problem.endOffset()
            ? ", offsets " + problem.startOffset() + " to " + (problem.endOffset() - 1)
            : "";
    return "Partition %s%s: %s is %s. %s"
        .formatted(partition, offsets, problem.key(), problem.state(), problem.detail())
        .strip();
  }

  private static JsonObject json(int partition, ObjectProblem problem) {
    return new JsonObject()
        .put("partition", partition)
        .put("key", problem.key())
        .put("state", problem.state())
        .put("startOffset", problem.startOffset())
        .put("endOffset", problem.endOffset())
        .put("detail", TierReport.orNull(problem.detail()));
  }

  boolean hasProblems() {
    return problemCount > 0;
  }

  void finish() {
    if (isJson) {
      out.println(
          new JsonObject()
              .put("topic", topic)
              .put("content", readsContent)
              .put("objects", objectCount)
              .put("sizeBytes", sizeBytes)
              .put("problemCount", problemCount)
              .put("problems", listed)
              .put("remedies", remedies())
              .encodePrettily());
    } else {
      out.println(summary());
      remedies().forEach(out::println);
    }
  }

  private String summary() {
    if (objectCount == 0) {
      return "Topic '" + topic + "': there is no upload to check.";
    }
    return "Topic '%s': checked the %s of %s with %s, and found %s."
        .formatted(
            topic,
            readsContent ? "content" : "sizes",
            Counts.of(objectCount, "object"),
            Bytes.text(sizeBytes),
            hasProblems() ? Counts.of(problemCount, "problem") : "no problem");
  }

  private List<String> remedies() {
    List<String> remedies = new ArrayList<>();
    if (hasUnreadable) {
      remedies.add("An unreadable object may be intact. Remove the cause, and verify again.");
    }
    if (hasLostManifest || !lostEndOffsets.isEmpty()) {
      remedies.add(
          "Put missing and damaged objects back, from the bucket's older versions or a backup.");
      remedies.add(
          "Leaders replace missing objects as far as they can: see `"
              + ShellCommand.of("gofka tiered %s", topic)
              + "`, and verify again.");
    }
    if (hasLostManifest) {
      remedies.add("Without its manifest, the other objects of a partition were not checked.");
    }
    lostEndOffsets.forEach(
        (partition, offset) ->
            remedies.add(
                "To give up these records and all older ones: %s"
                    .formatted(
                        ShellCommand.of(
                            "gofka records delete %s --partition %s --before %s",
                            topic, partition, offset))));
    for (int partition : partitionsWithoutLastMeta) {
      remedies.add(
          "Partition %s has lost its last .meta, which a new leader may wait for. If the partition is unavailable, its records can't be deleted: see \"Lost objects\" in docs/tiered.md."
              .formatted(partition));
    }
    return remedies;
  }
}
