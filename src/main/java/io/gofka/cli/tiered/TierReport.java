package io.gofka.cli.tiered;

import io.gofka.cli.text.Ages;
import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.Counts;
import io.gofka.cli.text.Printable;
import io.gofka.cli.text.TextTable;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DescribeTiersResponse;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierPartition;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierTopic;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What all brokers say about tiered storage, as text and as JSON. */
final class TierReport {
  private static final String NO_LEADER =
      "No leader answers, so its figures and folders are missing.";
  private static final String[] FIGURES = {
    "IN THE BUCKET", "ON THE LEADERS", "TO UPLOAD", "OLDEST WAITING"
  };

  private final DescribeTiersResponse latest;
  private final String bucket;

  /** By broker; empty for one that reaches the bucket. */
  private final Map<String, String> problems = new LinkedHashMap<>();

  /** By folder and index. Of two leaders, the one with the later metadata counts. */
  private final Map<String, Map<Integer, DescribedTierPartition>> partitions = new HashMap<>();

  /**
   * @throws ApiException if all answers are errors
   */
  TierReport(List<DescribeTiersResponse> answers) {
    var good =
        answers.stream()
            .filter(it -> it.errorCode() == ErrorCode.NONE.code())
            .sorted(Comparator.comparingLong(it -> it.metadataOffset()))
            .toList();
    if (good.isEmpty()) {
      throw new ApiException(
          ErrorCode.of(answers.get(0).errorCode()), answers.get(0).errorMessage());
    }
    latest = good.get(good.size() - 1);
    bucket = good.stream().map(it -> it.bucket()).max(Comparator.naturalOrder()).orElseThrow();
    latest.brokers().forEach(id -> problems.put(id, "No answer: see `gofka cluster`."));
    for (DescribeTiersResponse answer : good) {
      problems.replace(answer.broker(), answer.problem());
      for (DescribedTierTopic topic : answer.topics()) {
        topic.partitions().forEach(it -> led(topic).put(it.index(), it));
      }
    }
  }

  private Map<Integer, DescribedTierPartition> led(DescribedTierTopic topic) {
    return partitions.computeIfAbsent(topic.folder(), first -> new TreeMap<>());
  }

  void print(PrintWriter out, boolean byPartition) {
    if (bucket.isEmpty()) {
      out.println("Tiered storage is off: " + Printable.of(latest.notShared()) + ".");
      return;
    }
    long reach = problems.values().stream().filter(String::isEmpty).count();
    String all = reach == 1 ? "the broker" : "all " + reach + " brokers";
    String who =
        reach == 0
            ? "no broker"
            : reach == problems.size() ? all : reach + " of " + problems.size() + " brokers";
    out.println(
        Printable.of(
            "Bucket " + bucket + ": " + who + (reach <= 1 ? " reaches it." : " reach it.")));
    printOnce(problems, "Broker ", "other broker", out);
    if (!latest.notShared().isEmpty()) {
      out.println("The brokers have no common bucket: " + Printable.of(latest.notShared()) + ".");
    }
    out.println();
    if (latest.topics().isEmpty()) {
      out.println("No topic has remote.storage.enable=true.");
      return;
    }
    if (byPartition) {
      printPartitions(latest.topics().get(0), out);
    } else {
      TextTable table = new TextTable(row(FIGURES, "TOPIC")).numbers(FIGURES);
      latest.topics().forEach(it -> table.add((Object[]) row(figures(sum(it)), it.name())));
      table.print(out);
    }
    Map<String, String> notes = new LinkedHashMap<>();
    for (DescribedTierTopic topic : latest.topics()) {
      for (int i = 0; i < topic.partitionCount(); i++) {
        notes.put(
            topic.name() + "-" + i,
            led(topic).containsKey(i) ? led(topic).get(i).problem() : NO_LEADER);
      }
    }
    notes.values().removeIf(note -> note.isEmpty() || problems.containsValue(note));
    out.print(notes.isEmpty() ? "" : System.lineSeparator());
    printOnce(notes, "", "other partition", out);
  }

  private void printPartitions(DescribedTierTopic topic, PrintWriter out) {
    String[] head = row(FIGURES, "PARTITION", "FIRST OFFSET", "FIRST LOCAL", "LAST UPLOADED");
    TextTable table = new TextTable(head).numbers(head);
    for (DescribedTierPartition it : led(topic).values()) {
      Object last = it.uploadedEndOffset() > it.startOffset() ? it.uploadedEndOffset() - 1 : "-";
      table.add(
          (Object[]) row(figures(it), it.index(), it.startOffset(), it.localStartOffset(), last));
    }
    table.print(out);
    out.println();
    out.println("Folder: " + Printable.of(topic.folder()));
    sum(topic).borrowed().forEach(it -> out.println("Also reads: " + Printable.of(it)));
    if (unknownFolders(topic) > 0) {
      String some = Counts.of(unknownFolders(topic), "partition");
      out.println("Also reads: unknown for " + some + ". Don't delete an old folder yet.");
    }
  }

  /** How many partitions may read folders that no leader has named. */
  private long unknownFolders(DescribedTierTopic topic) {
    long known = led(topic).values().stream().filter(it -> it.manifestRead()).count();
    return topic.restored() ? topic.partitionCount() - known : 0;
  }

  /** A sentence that several have comes once. */
  private static void printOnce(
      Map<String, String> byName, String kind, String other, PrintWriter out) {
    Map<String, List<String>> names = new LinkedHashMap<>();
    byName.forEach((name, it) -> names.computeIfAbsent(it, first -> new ArrayList<>()).add(name));
    names.remove("");
    names.forEach(
        (sentence, all) -> {
          String more = all.size() > 1 ? " and " + Counts.of(all.size() - 1, other) : "";
          out.println(Printable.of(kind + all.get(0) + more + ": " + sentence));
        });
  }

  private static String[] row(String[] figures, Object... first) {
    return Stream.concat(Stream.of(first), Stream.of(figures))
        .map(String::valueOf)
        .toArray(String[]::new);
  }

  private static String[] figures(DescribedTierPartition it) {
    String age =
        it.waitingBytes() == 0 ? "-" : Ages.text(Duration.ofSeconds(it.oldestWaitingMs() / 1_000));
    return new String[] {
      Bytes.text(it.bucketBytes()), Bytes.text(it.localBytes()), Bytes.text(it.waitingBytes()), age
    };
  }

  private DescribedTierPartition sum(DescribedTierTopic topic) {
    var all = led(topic).values();
    return new DescribedTierPartition()
        .bucketBytes(all.stream().mapToLong(it -> it.bucketBytes()).sum())
        .localBytes(all.stream().mapToLong(it -> it.localBytes()).sum())
        .waitingBytes(all.stream().mapToLong(it -> it.waitingBytes()).sum())
        .oldestWaitingMs(all.stream().mapToLong(it -> it.oldestWaitingMs()).max().orElse(0))
        .borrowed(all.stream().flatMap(it -> it.borrowed().stream()).distinct().toList());
  }

  JsonObject json() {
    JsonArray brokers = new JsonArray();
    problems.forEach(
        (id, it) -> brokers.add(new JsonObject().put("id", id).put("problem", orNull(it))));
    return new JsonObject()
        .put("bucket", orNull(bucket))
        .put("problem", orNull(latest.notShared()))
        .put("brokers", brokers)
        .put("topics", latest.topics().stream().map(this::json).toList());
  }

  private JsonObject json(DescribedTierTopic topic) {
    JsonArray all = new JsonArray();
    for (int i = 0; i < topic.partitionCount(); i++) {
      DescribedTierPartition it = led(topic).get(i);
      JsonObject json = new JsonObject().put("partition", i);
      all.add(
          it == null
              ? json.put("problem", NO_LEADER)
              : withFigures(json.put("problem", orNull(it.problem())), it)
                  .put(
                      "borrowedFolders",
                      topic.restored() && !it.manifestRead() ? null : it.borrowed())
                  .put("startOffset", it.startOffset())
                  .put("localStartOffset", it.localStartOffset())
                  .put("uploadedEndOffset", it.uploadedEndOffset()));
    }
    var json = new JsonObject().put("name", topic.name()).put("folder", topic.folder());
    return withFigures(json, sum(topic))
        .put("borrowedFolders", unknownFolders(topic) > 0 ? null : sum(topic).borrowed())
        .put("partitions", all);
  }

  private static JsonObject withFigures(JsonObject json, DescribedTierPartition it) {
    return json.put("bucketBytes", it.bucketBytes())
        .put("localBytes", it.localBytes())
        .put("waitingBytes", it.waitingBytes())
        .put("oldestWaitingMs", it.oldestWaitingMs());
  }

  static String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
