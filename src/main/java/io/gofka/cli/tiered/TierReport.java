package io.gofka.cli.tiered;

import io.gofka.cli.text.Ages;
import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.TextTable;
import io.gofka.common.ApiException;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DescribeTiersResponse;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierPartition;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierTopic;
import io.gofka.tools.tiered.ReportedTier;
import io.gofka.tools.tiered.TieredTopic;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What all brokers say about tiered storage, as text and as JSON. */
final class TierReport {
  private static final String[] FIGURES = {
    "IN THE BUCKET", "ON THE LEADERS", "TO UPLOAD", "OLDEST WAITING"
  };

  /** The figures of a topic none of whose leaders answers. */
  private static final String[] UNKNOWN = {"?", "?", "?", "?"};

  private final DescribeTiersResponse latest;
  private final String bucket;

  /** By broker; empty for one that reaches the bucket. */
  private final Map<String, String> problems = new LinkedHashMap<>();

  private final Set<String> upkeepProblems = new LinkedHashSet<>();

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
      if (answer.problem().isEmpty()
          && !answer.upkeepProblem().isEmpty()
          && answer.conflict() == latest.conflict()) {
        upkeepProblems.add(answer.upkeepProblem());
      }
      for (DescribedTierTopic topic : answer.topics()) {
        topic.partitions().forEach(it -> led(topic).put(it.index(), it));
      }
    }
  }

  private Map<Integer, DescribedTierPartition> led(DescribedTierTopic topic) {
    return partitions.computeIfAbsent(topic.folder(), first -> new TreeMap<>());
  }

  /** A cluster without a bucket has no problem. */
  boolean hasProblem() {
    return !bucket.isEmpty()
        && (!latest.notShared().isEmpty()
            || latest.conflict()
            || !upkeepProblems.isEmpty()
            || !TieredTopic.brokerNotes(problems).isEmpty()
            || !partitionNotes().isEmpty());
  }

  private List<String> partitionNotes() {
    return TieredTopic.partitionNotes(latest.topics().stream().map(this::joined).toList());
  }

  void print(PrintWriter out, boolean byPartition) {
    if (bucket.isEmpty()) {
      out.println("Tiered storage is off: " + latest.notShared() + ".");
      return;
    }
    long reach = problems.values().stream().filter(String::isEmpty).count();
    String all = reach == 1 ? "the broker" : "all " + reach + " brokers";
    String who =
        reach == 0
            ? "no broker"
            : reach == problems.size() ? all : reach + " of " + problems.size() + " brokers";
    out.println(
        latest.notShared().isEmpty()
            ? "Bucket " + bucket + ": " + who + (reach <= 1 ? " reaches it." : " reach it.")
            : "The brokers have no common bucket: " + latest.notShared() + ".");
    TieredTopic.brokerNotes(problems).forEach(out::println);
    upkeepProblems.forEach(out::println);
    for (String folder : latest.lentFolders()) {
      out.println(
          "Nothing is deleted in "
              + folder
              + ": another cluster has restored a topic from it. If that cluster is gone, run `gofka tiered claim`.");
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
      for (DescribedTierTopic it : latest.topics()) {
        table.add(
            (Object[]) row(led(it).isEmpty() ? UNKNOWN : figures(joined(it).sum()), it.name()));
      }
      table.print(out);
    }
    List<String> notes = partitionNotes();
    if (!notes.isEmpty()) {
      out.println();
    }
    notes.forEach(out::println);
  }

  private void printPartitions(DescribedTierTopic topic, PrintWriter out) {
    String[] head = row(FIGURES, "PARTITION", "FIRST OFFSET", "FIRST LOCAL", "LAST UPLOADED");
    TextTable table = new TextTable(head).numbers(head);
    joined(topic)
        .led()
        .forEach(
            (index, it) -> {
              String last = it.lastUploaded().map(String::valueOf).orElse("-");
              table.add(
                  (Object[])
                      row(figures(it), index, it.startOffset(), it.localStartOffset(), last));
            });
    table.print(out);
    out.println();
    out.println("Folder: " + topic.folder());
    borrowed(topic).forEach(it -> out.println("Also reads: " + it));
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

  private static String[] row(String[] figures, Object... first) {
    return Stream.concat(Stream.of(first), Stream.of(figures))
        .map(String::valueOf)
        .toArray(String[]::new);
  }

  private static String[] figures(ReportedTier it) {
    String inBucket = it.knownBucketBytes().map(Bytes::text).orElse("?");
    String age =
        it.waitingBytes() == 0 ? "-" : Ages.text(Duration.ofSeconds(it.oldestWaitingMs() / 1_000));
    return new String[] {inBucket, Bytes.text(it.localBytes()), Bytes.text(it.waitingBytes()), age};
  }

  private TieredTopic joined(DescribedTierTopic topic) {
    Map<Integer, ReportedTier> led = new TreeMap<>();
    led(topic).forEach((index, it) -> led.put(index, reported(it)));
    return new TieredTopic(topic.name(), topic.partitionCount(), led, problems);
  }

  private static ReportedTier reported(DescribedTierPartition it) {
    return new ReportedTier(
        it.startOffset(),
        it.localStartOffset(),
        it.uploadedEndOffset(),
        it.bucketBytes(),
        it.localBytes(),
        it.waitingBytes(),
        it.oldestWaitingMs(),
        it.problem(),
        it.manifestRead());
  }

  private List<String> borrowed(DescribedTierTopic topic) {
    return led(topic).values().stream().flatMap(it -> it.borrowed().stream()).distinct().toList();
  }

  JsonObject json() {
    JsonArray brokers = new JsonArray();
    problems.forEach(
        (id, it) -> brokers.add(new JsonObject().put("id", id).put("problem", orNull(it))));
    return new JsonObject()
        .put("bucket", orNull(bucket))
        .put("problem", orNull(latest.notShared()))
        .put("conflict", latest.conflict())
        .put("upkeepProblems", List.copyOf(upkeepProblems))
        .put("lentFolders", latest.lentFolders())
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
              ? json.put("problem", TieredTopic.NO_LEADER)
              : TieredTopic.withSizes(json.put("problem", orNull(it.problem())), reported(it))
                  .put("bucketBytes", it.manifestRead() ? it.bucketBytes() : null)
                  .put(
                      "borrowedFolders",
                      topic.restored() && !it.manifestRead() ? null : it.borrowed())
                  .put("startOffset", it.startOffset())
                  .put("localStartOffset", it.localStartOffset())
                  .put("uploadedEndOffset", it.uploadedEndOffset()));
    }
    var json = new JsonObject().put("name", topic.name()).put("folder", topic.folder());
    TieredTopic.withSizes(json, joined(topic).sum())
        .put("bucketBytes", joined(topic).sum().knownBucketBytes().orElse(null));
    if (led(topic).isEmpty()) {
      List.of("bucketBytes", "localBytes", "waitingBytes", "oldestWaitingMs")
          .forEach(json::putNull);
    }
    return json.put("borrowedFolders", unknownFolders(topic) > 0 ? null : borrowed(topic))
        .put("partitions", all);
  }

  static String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
