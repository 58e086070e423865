package io.gofka.tools.tiered;

import static io.gofka.platform.bucket.BucketException.withoutRequestId;

import io.gofka.client.connection.Call;
import io.gofka.platform.bucket.BucketException;
import io.gofka.protocol.message.DescribeTiersRequest;
import io.gofka.protocol.message.DescribeTiersResponse;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * What the brokers say about a tiered topic, for the page and for {@code gofka tiered}.
 *
 * @param led by index, the partitions whose leader has answered
 * @param brokers by name, why each can't use the bucket; empty for one that can
 */
public record TieredTopic(
    String name, int partitions, Map<Integer, ReportedTier> led, Map<String, String> brokers) {
  public static final String NO_LEADER =
      "No leader answers, so its figures and folders are missing.";

  /** How long a broker waits for its check of the bucket. */
  private static final int CHECK_MS = 3_000;

  /**
   * The request to which brokers answer with these figures.
   *
   * @param topic null for all
   */
  public static Call<DescribeTiersResponse> describing(String topic) {
    var request = new DescribeTiersRequest().topic(topic);
    return Call.of(request, CHECK_MS);
  }

  /** The sizes of all partitions, and the longest wait; without offsets. */
  public ReportedTier sum() {
    return new ReportedTier(
        0,
        0,
        0,
        sum(ReportedTier::bucketBytes),
        sum(ReportedTier::localBytes),
        sum(ReportedTier::waitingBytes),
        led.values().stream().mapToLong(ReportedTier::oldestWaitingMs).max().orElse(0),
        "",
        led.values().stream().allMatch(ReportedTier::isManifestRead));
  }

  private long sum(ToLongFunction<ReportedTier> figure) {
    return led.values().stream().mapToLong(figure).sum();
  }

  /** Why a broker can't use the bucket. */
  public Optional<String> bucketProblem() {
    return brokers.values().stream().filter(it -> !it.isEmpty()).findFirst();
  }

  public boolean fails() {
    return bucketProblem().isPresent()
        || led.values().stream().anyMatch(it -> !it.problem().isEmpty());
  }

  /** The brokers' problems, each once. */
  public static List<String> brokerNotes(Map<String, String> brokers) {
    return once(brokers, "Broker ", "other broker");
  }

  /** The partitions' problems that no broker has, each once. */
  public static List<String> partitionNotes(List<TieredTopic> topics) {
    Map<String, String> notes = new LinkedHashMap<>();
    for (TieredTopic topic : topics) {
      var ofBrokers =
          topic.brokers.values().stream().map(BucketException::withoutRequestId).toList();
      for (int i = 0; i < topic.partitions; i++) {
        String note = topic.led.containsKey(i) ? topic.led.get(i).problem() : NO_LEADER;
        notes.put(topic.name + "-" + i, ofBrokers.contains(withoutRequestId(note)) ? "" : note);
      }
    }
    return once(notes, "", "other partition");
  }

  private static List<String> once(Map<String, String> byName, String kind, String other) {
    Map<String, List<String>> names = new LinkedHashMap<>();
    byName.forEach(
        (name, it) ->
            names.computeIfAbsent(withoutRequestId(it), first -> new ArrayList<>()).add(name));
    names.remove("");
    List<String> notes = new ArrayList<>();
    names.forEach(
        (sentence, all) -> {
          int more = all.size() - 1;
          String others = String.format(Locale.ROOT, " and %,d %s", more, other);
          String who = all.get(0) + (more == 0 ? "" : more == 1 ? others : others + "s");
          notes.add(kind + who + ": " + byName.get(all.get(0)));
        });
    return notes;
  }

  public static JsonObject withSizes(JsonObject json, ReportedTier it) {
    it.knownBucketBytes().ifPresent(bytes -> json.put("bucketBytes", bytes));
    return json.put("localBytes", it.localBytes())
        .put("waitingBytes", it.waitingBytes())
        .put("oldestWaitingMs", it.oldestWaitingMs());
  }
}
