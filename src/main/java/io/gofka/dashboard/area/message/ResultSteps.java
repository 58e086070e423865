package io.gofka.dashboard.area.message;

import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.common.Clock;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.message.Lane.Window;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Failures;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.feed.Query;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Goes through all records of a selection in steps, partition by partition, the oldest first. The
 * node keeps nothing between two steps: each answer says which offsets are left, and the next call
 * brings them back. The first step fixes the end, so records that arrive later are never included.
 * A step fails if records of its ranges have been deleted.
 */
final class ResultSteps {
  static final Field TOPIC = Field.required("topic", Field.Type.TEXT, "Name of the topic.");
  static final Field QUERY =
      Field.optional(
          "query",
          Field.Type.TEXT,
          "Which records, as in the address of the page: q=late&from=2h.");
  static final Field RANGES =
      Field.optional(
          "ranges",
          Field.Type.TEXT,
          "The rest of the previous answer. 0:5-8,1:0-1 is the offsets 5 to 7 of partition 0 and offset 0 of partition 1.");

  private static final Pattern RANGE = Pattern.compile("(\\d{1,9}):(\\d{1,18})-(\\d{1,18})");
  private static final long MAX_READ_BYTES = 16 << 20;
  private static final int MAX_RANGES = 200;
  private static final long MAX_STEP_MS = 2_000;
  private static final Duration MAX_WAIT = Duration.ofSeconds(20);

  private final DashboardContext context;
  private final ReadBudget budget;
  private final TopicSchemas schemas;

  ResultSteps(DashboardContext context, ReadBudget budget, TopicSchemas schemas) {
    this.schemas = schemas;
    this.context = context;
    this.budget = budget;
  }

  Selection selection(Arguments asked) {
    SortedMap<String, String> values =
        new TreeMap<>(Query.parse(asked.optionalText("query").orElse("")).values());
    values.put("topic", asked.text("topic"));
    return Selection.of(new Query(values, asked.caller()), schemas);
  }

  /**
   * Answers with the ranges that were {@code read} and the {@code rest}. A first step also tells
   * what it leaves out: the {@code offline} partitions, and how many offsets are {@code held} back.
   *
   * @param taker gets each record of the selection on the client's thread, and says whether it has
   *     room for another
   */
  Future<JsonObject> step(
      Arguments asked, Selection selection, Predicate<KafkaRecord<byte[], byte[]>> taker) {
    SelectedPartitions all = SelectedPartitions.of(context.cluster().image(), selection);
    Optional<List<Window>> given = asked.optionalText("ranges").map(ResultSteps::parse);
    return new MissingLeaders(context, asked.caller(), selection.topic())
        .among(given.isEmpty() ? all.online() : List.of())
        .compose(faults -> step(asked, selection, all.without(faults), given, taker));
  }

  private Future<JsonObject> step(
      Arguments asked,
      Selection selection,
      SelectedPartitions partitions,
      Optional<List<Window>> given,
      Predicate<KafkaRecord<byte[], byte[]>> taker) {
    JsonObject answer = new JsonObject();
    BucketWaits waits = new BucketWaits(context, asked.caller(), selection.topic());
    Step step = new Step(selection, partitions.offline(), taker, waits);
    return context
        .client()
        .apply(asked.caller())
        .map(selection::reads)
        .compose(
            reads ->
                given
                    .map(Future::succeededFuture)
                    .orElseGet(
                        () ->
                            waits.limit(
                                BucketWaits.beginnings(selection, partitions.online()),
                                firstRanges(reads, selection, partitions, answer)))
                    .compose(ranges -> step.read(reads, ranges)))
        .compose(
            over ->
                context
                    .vertx()
                    .timer(Math.max(1, budget.spend(step.bytes, Clock.SYSTEM.timestampMs()))))
        .map(paid -> answer.put("read", text(step.read)).put("rest", text(step.rest)))
        .map(told -> TopicSchemas.withTrouble(told, selection.decoder()))
        .recover(
            cause -> Future.failedFuture(Failures.explained("The records can't be read.", cause)));
  }

  private static Future<List<Window>> firstRanges(
      TopicReads reads, Selection selection, SelectedPartitions partitions, JsonObject answer) {
    return reads
        .extent(selection, partitions.online())
        .map(
            extent -> {
              answer
                  .put("offline", new JsonArray(partitions.offline()))
                  .put("held", extent.heldBack());
              return extent.ranges().entrySet().stream()
                  .map(
                      one ->
                          new Window(one.getKey(), one.getValue().from(), one.getValue().until()))
                  .filter(window -> window.from() < window.until())
                  .toList();
            });
  }

  private static List<Window> parse(String text) {
    List<Window> windows = new ArrayList<>();
    for (String one : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      Matcher range = RANGE.matcher(one);
      if (!range.matches()) {
        throw Refused.badRequest("A range is written like 0:5-8, not " + one + ".");
      }
      windows.add(
          new Window(
              Integer.parseInt(range.group(1)),
              Long.parseLong(range.group(2)),
              Long.parseLong(range.group(3))));
    }
    return windows;
  }

  private static String text(Collection<Window> windows) {
    return windows.stream()
        .map(window -> window.partition() + ":" + window.from() + "-" + window.until())
        .collect(Collectors.joining(","));
  }

  private static final class Step {
    private final Selection selection;
    private final List<Integer> offline;
    private final Predicate<KafkaRecord<byte[], byte[]>> taker;
    private final BucketWaits waits;
    private long endMs = Clock.SYSTEM.nowMs() + MAX_STEP_MS;
    private final Deque<Window> rest = new ArrayDeque<>();
    private final List<Window> read = new ArrayList<>();
    private long bytes;
    private OptionalLong stoppedAt = OptionalLong.empty();

    Step(
        Selection selection,
        List<Integer> offline,
        Predicate<KafkaRecord<byte[], byte[]>> taker,
        BucketWaits waits) {
      this.waits = waits;
      this.selection = selection;
      this.offline = offline;
      this.taker = taker;
    }

    Future<Void> read(TopicReads reads, List<Window> ranges) {
      rest.addAll(ranges);
      return readOn(reads);
    }

    private Future<Void> readOn(TopicReads reads) {
      boolean isLate = !read.isEmpty() && Clock.SYSTEM.nowMs() > endMs;
      if (rest.isEmpty() || stoppedAt.isPresent() || read.size() == MAX_RANGES || isLate) {
        return Future.succeededFuture();
      }
      Window window = rest.remove();
      String partition = selection.topic() + "-" + window.partition();
      if (offline.contains(window.partition())) {
        throw Refused.unavailable(partition + " has no leader.");
      }
      var records =
          Gofka.toFuture(
              reads
                  .readWhole(window, selection.decoder())
                  .select()
                  .first(this::onRecord)
                  .collect()
                  .last()
                  .ifNoItem()
                  .after(MAX_WAIT)
                  .failWith(
                      () ->
                          Refused.unavailable(
                              partition + " was not read within " + MAX_WAIT.toSeconds() + " s.")));
      return waits
          .limit(List.of(window), records)
          .compose(
              over -> {
                long reached = stoppedAt.orElse(window.until());
                read.add(new Window(window.partition(), window.from(), reached));
                if (reached < window.until()) {
                  rest.addFirst(new Window(window.partition(), reached, window.until()));
                }
                return readOn(reads);
              });
    }

    private boolean onRecord(KafkaRecord<byte[], byte[]> record) {
      if (bytes == 0 && read.isEmpty()) { // The wait for a registry would leave no time to read.
        endMs = Clock.SYSTEM.nowMs() + MAX_STEP_MS;
      }
      bytes += Math.max(1, RecordRow.size(record));
      boolean hasRoom =
          !selection.matches(selection.decoder().decode(record)) || taker.test(record);
      if (!hasRoom || bytes >= MAX_READ_BYTES || Clock.SYSTEM.nowMs() > endMs) {
        stoppedAt = OptionalLong.of(record.offset() + 1);
      }
      return stoppedAt.isEmpty();
    }
  }
}
