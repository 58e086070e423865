package io.gofka.cli.mirror;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.mirror.PromotionRisks.Risk;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.cli.schema.SchemaWarnings;
import io.gofka.cli.text.Ages;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.KafkaConnection;
import io.gofka.common.Clock;
import io.gofka.common.Counts;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.plan.MetricsTopics;
import io.gofka.mirror.plan.PlannedPromotion;
import io.gofka.platform.config.NamePattern;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.PromotionStep;
import io.gofka.protocol.message.ApiVersionsResponse;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.PromoteMirrorResponse;
import io.gofka.protocol.message.PromoteMirrorResponse.CheckedTopic;
import io.gofka.protocol.message.PromoteMirrorResponse.DifferentOffset;
import io.gofka.schema.SchemaCache;
import io.gofka.tools.admin.Tools;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka mirror promote}. Run again after an interruption, it waits for the same topics. */
@Command(
    name = "promote",
    description = {
      "Wait until writes to the source have stopped and everything is copied. Then stop mirroring, and let the topics accept writes.",
      "After 90 seconds of waiting, the command gives up and changes nothing. --timeout replaces that time, and also limits each wait for an answer."
    },
    abbreviateSynopsis = true)
final class PromoteMirror implements Callable<Integer> {
  private static final long PAUSE_MS = 50;

  /** A reason to wait is shown when it has lasted this long. */
  private static final long SHOW_AFTER_MS = 2_000;

  /** Kafka Streams and static members stay in their groups when they stop, by default for 45 s. */
  private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(90);

  /** Of each kind of risk, the text has so many. */
  private static final int MAX_RISKS_SHOWN = 10;

  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions options;

  @Parameters(paramLabel = "MIRROR", description = "Name of the mirror.")
  private String name;

  @Option(
      names = "--topics",
      paramLabel = "REGEX",
      description = "Promote the topics whose whole name matches. Default: all.")
  private String pattern = ".*";

  @Option(
      names = "--force",
      description = "Don't wait for the source. What isn't copied is lost, so it asks first.")
  private boolean force;

  private Tools tools;
  private final JsonObject json = new JsonObject();

  @Override
  public Integer call() {
    PatternOptions.check(connection, "--topics", pattern);
    json.put("mirror", name).put("promoted", false);
    return connection.administer(this::promote);
  }

  private int promote(Tools client) throws InterruptedException {
    tools = client;
    Predicate<String> asked =
        force ? new NamePattern(pattern, "topics")::matches : MetricsTopics.promotedBy(pattern);
    List<DescribedMirrorTopic> topics =
        topics().stream().filter(it -> asked.test(it.name())).toList();
    if (topics.isEmpty()) {
      String which = connection.option("--topics").isEmpty() ? "" : " that match '" + pattern + "'";
      return connection.fail(
          new CommandError("REFUSED", "Mirror '%s' has no topics%s.".formatted(name, which)));
    }
    if (topics.stream().allMatch(PromoteMirror::hasEnded)) {
      return options.isDryRun() ? unchanged() : finish(namesOf(topics), List.of());
    }
    var open = topics.stream().filter(it -> !hasEnded(it)).toList();
    var ending = namesOf(topics.stream().filter(it -> it.state() == State.ENDING.code()).toList());
    if (namesOf(open).containsValue(TopicImage.SCHEMAS)) {
      printSchemaWarnings();
    }
    if (!options.isDryRun()) {
      tools.requireController().await().indefinitely();
    }
    if (!force) {
      // Without its leader, nobody can tell whether a partition is copied.
      var unreported =
          open.stream().filter(it -> it.partitions().size() < it.partitionCount()).toList();
      Optional<Fault> fault = MirrorCommand.missingLeaders(tools, unreported).stream().findFirst();
      return fault.isPresent()
          ? connection.fail(CommandError.of(fault.get().causing("nothing is promoted")))
          : promoteWithoutLoss(ending);
    }
    printNotes(namesOf(open).values());
    if (!options.confirms(connection, out -> printLoss(open, out))) {
      return unchanged();
    }
    take(PromotionStep.END_BY_FORCE, about(namesOf(open).keySet()));
    ending.putAll(namesOf(open));
    return finish(ending, List.of());
  }

  /** Such a broker copies no share groups, and doesn't say so. HoldCommits is new in 0.5.0. */
  private boolean hasBrokerBefore050() {
    var call = Call.of(KafkaConnection.versionsRequest());
    return tools.askBrokers(call).await().indefinitely().stream()
        .map(ApiVersionsResponse::apiKeys)
        .anyMatch(apis -> apis.stream().noneMatch(it -> it.apiKey() == ApiKey.HOLD_COMMITS.id()));
  }

  private int promoteWithoutLoss(Map<UUID, String> ending) throws InterruptedException {
    if (hasBrokerBefore050()) {
      return connection.fail(
          new CommandError(
              "UNSUPPORTED",
              "A broker runs a release before 0.5.0, which copies no share groups. Upgrade it, or give --force to accept a loss."));
    }
    var ready = repeat(PromotionStep.CHECK, about(Set.of()).topics(pattern));
    if (!ready.waiting().isEmpty()) {
      return timedOut(
          PlanOptions.UNCHANGED + " Give a longer --timeout, or --force to accept a loss.",
          ready.waiting());
    }
    json.put("groups", ready.groupCount());
    say(
        "The source has been quiet for %s s. All records are here, and the offsets of %s."
            .formatted(PlannedPromotion.QUIET_MS / 1_000, Counts.of(ready.groupCount(), "group")));
    printDifferences(ready.differentOffsets());
    printNotes(ready.topics().stream().map(CheckedTopic::name).toList());
    if (options.isDryRun()) {
      return unchanged();
    }
    ready.topics().forEach(topic -> ending.put(topic.topicId(), topic.name()));
    take(PromotionStep.END, about(ending.keySet()));
    return finish(ending, ready.topics());
  }

  private void printSchemaWarnings() {
    List<String> lines =
        SchemaWarnings.of(new RegistryOptions().find(connection, tools).map(SchemaCache::registry));
    json.put("schemaWarnings", new JsonArray(lines));
    lines.forEach(this::say);
  }

  /**
   * Names the topics that the mirror doesn't copy, or this command doesn't promote, by default.
   * Then gives the {@link PromotionWarnings} and the {@link PromotionRisks}.
   */
  private void printNotes(Collection<String> promoted) {
    long askedAtMs = Clock.SYSTEM.timestampMs();
    DescribedMirror mirror = mirror();
    List<String> notes = new ArrayList<>();
    if (mirror.lastRound() != null) {
      notes.addAll(
          PromotionWarnings.ofProblems(Set.copyOf(promoted), mirror.lastRound().problems(), force));
    }
    List<String> metrics =
        mirror.topics().stream()
            .filter(it -> !force && !hasEnded(it))
            .map(it -> it.name())
            .filter(new NamePattern(pattern, "topics")::matches)
            .filter(MetricsTopics.promotedBy(pattern).negate())
            .toList();
    if (!metrics.isEmpty()) {
      notes.add(
          "The source's metrics stay read-only: %s. Keep them with `promote --force`, or delete them with `remove --delete-topics`."
              .formatted(String.join(", ", metrics)));
    }
    Set<String> staying = new HashSet<>();
    mirror.topics().stream().filter(it -> !hasEnded(it)).forEach(it -> staying.add(it.name()));
    promoted.forEach(staying::remove);
    metrics.forEach(staying::remove);
    PromotionWarnings.ofSchemaIds(promoted, staying).ifPresent(notes::add);
    if (mirror.acls()) {
      // Without an authorizer the list fails, and everybody may write.
      Optional.ofNullable(tools.acls().list().onFailure().recoverWithNull().await().indefinitely())
          .flatMap(acls -> PromotionWarnings.ofWriters(promoted, acls))
          .ifPresent(notes::add);
    }
    json.put("notes", new JsonArray(notes));
    notes.forEach(this::say);
    var reader = new RiskReader(tools, connection.timeout(), mirror, askedAtMs, promoted, staying);
    printRisks(force ? reader.ofForced() : reader.ofPlanned());
  }

  private void printRisks(List<Risk> risks) {
    JsonArray all = new JsonArray();
    Map<PromotionRisks.Kind, List<Risk>> byKind = new TreeMap<>();
    for (Risk risk : risks) {
      byKind.computeIfAbsent(risk.kind(), kind -> new ArrayList<>()).add(risk);
      all.add(
          new JsonObject()
              .put("kind", risk.kind().name())
              .put("group", risk.group().isEmpty() ? null : risk.group())
              .put("topics", new JsonArray(risk.topics()))
              .put("message", risk.message()));
    }
    json.put("risks", all);
    for (List<Risk> some : byKind.values()) {
      some.stream().limit(MAX_RISKS_SHOWN).forEach(risk -> say(risk.message()));
      if (some.size() > MAX_RISKS_SHOWN) {
        say(
            "The same holds for %s; --dry-run --json lists all."
                .formatted(Counts.of(some.size() - MAX_RISKS_SHOWN, "more group")));
      }
    }
  }

  /** The text has one line for each group. */
  private void printDifferences(List<DifferentOffset> offsets) {
    JsonArray all = new JsonArray();
    Map<String, List<DifferentOffset>> byGroup = new TreeMap<>();
    for (DifferentOffset it : offsets) {
      byGroup.computeIfAbsent(it.group(), group -> new ArrayList<>()).add(it);
      all.add(
          new JsonObject()
              .put("group", it.group())
              .put("topic", it.topic())
              .put("partition", it.partition())
              .put("offset", it.offset() < 0 ? null : it.offset())
              .put("sourceOffset", it.sourceOffset() < 0 ? null : it.sourceOffset()));
    }
    json.put("differentOffsets", all);
    for (List<DifferentOffset> its : byGroup.values()) {
      DifferentOffset first = its.get(0);
      say(
          "Group %s has %s in %s-%s here, but %s at the source.%s"
              .formatted(
                  first.group(),
                  offset(first.offset()),
                  first.topic(),
                  first.partition(),
                  offset(first.sourceOffset()),
                  its.size() == 1 ? "" : " --json lists all " + its.size() + " differences."));
    }
    if (!offsets.isEmpty()) {
      say(
          "That is right for a group that has moved, or is used only here. Others would skip or repeat"
              + " records: give them the source's offsets with `gofka groups reset` before they start.");
    }
  }

  private static String offset(long offset) {
    return offset < 0 ? "no offset" : "offset " + offset;
  }

  private int unchanged() {
    connection.print(PlanOptions.UNCHANGED, json);
    return 0;
  }

  private static Map<UUID, String> namesOf(List<DescribedMirrorTopic> topics) {
    Map<UUID, String> names = new HashMap<>();
    topics.forEach(topic -> names.put(topic.topicId(), topic.name()));
    return names;
  }

  private List<DescribedMirrorTopic> topics() {
    return mirror().topics();
  }

  private DescribedMirror mirror() {
    return tools.connect().chain(() -> tools.mirrors().progress(name)).await().indefinitely();
  }

  static boolean hasEnded(DescribedMirrorTopic topic) {
    return topic.state() == State.ENDING.code() || topic.state() == State.PROMOTED.code();
  }

  private static void printLoss(List<DescribedMirrorTopic> topics, PrintWriter out) {
    var known =
        topics.stream()
            .flatMap(it -> it.partitions().stream())
            .filter(it -> it.offsetsBehind() >= 0)
            .toList();
    if (!known.isEmpty()) {
      long ageMs = known.stream().mapToLong(it -> it.answerAgeMs()).max().orElseThrow();
      long missing = known.stream().mapToLong(it -> it.offsetsBehind()).sum();
      out.printf(
          "The source last answered %s ago; %s %s missing then. Later ones are lost as well.%n",
          Ages.text(Duration.ofMillis(ageMs)),
          Counts.recordsIn(missing),
          missing == 1 ? "was" : "were");
    }
    long unknown = topics.stream().mapToLong(it -> it.partitionCount()).sum() - known.size();
    if (unknown > 0) {
      out.printf("It isn't known what is missing in %s.%n", Counts.of(unknown, "partition"));
    }
    List<String> names =
        topics.stream()
            .map(it -> it.name() + (it.unsure() ? " (may have missed deletions)" : ""))
            .toList();
    out.printf("Promote %s: %s.%n", Counts.of(names.size(), "topic"), String.join(", ", names));
  }

  /**
   * Waits until every broker knows the topics as promoted.
   *
   * @param checked where they ended at the source; none if it wasn't asked
   */
  private int finish(Map<UUID, String> topics, List<CheckedTopic> checked)
      throws InterruptedException {
    List<String> waiting = repeat(PromotionStep.CONFIRM, about(topics.keySet())).waiting();
    if (!waiting.isEmpty()) {
      return timedOut("The promotion goes on; run this command again to wait for it.", waiting);
    }
    printAborted(topics.keySet());
    json.put("promoted", true).put("topics", topics.values().stream().sorted().toList());
    String accept =
        Counts.of(topics.size(), "topic")
            + (topics.size() == 1 ? " accepts writes." : " accept writes.");
    Optional<CommandError> late = checked.isEmpty() ? Optional.empty() : lateRecords(checked);
    boolean isQuiet = !checked.isEmpty() && late.isEmpty();
    connection.print(accept + (isQuiet ? " The source has had no new records since." : ""), json);
    connection.out().flush();
    return late.map(connection::fail).orElse(0);
  }

  private Optional<CommandError> lateRecords(List<CheckedTopic> checked)
      throws InterruptedException {
    Map<UUID, Long> before = new HashMap<>();
    checked.forEach(topic -> before.put(topic.topicId(), topic.sourceEnd()));
    var after = repeat(PromotionStep.RECHECK, about(before.keySet()));
    if (!after.waiting().isEmpty()) {
      String unknown = "It isn't known whether the source has had new records since the check: ";
      return Optional.of(new CommandError("TIMED_OUT", unknown + after.waiting().get(0)));
    }
    List<String> grown = new ArrayList<>();
    for (CheckedTopic topic : after.topics()) {
      long more = topic.sourceEnd() - before.get(topic.topicId());
      if (more != 0) {
        grown.add(
            topic.name()
                + " has "
                + Counts.of(Math.abs(more), more > 0 ? "more record" : "fewer record"));
      }
    }
    String message =
        "THE SOURCE HAS CHANGED since the check, and records may be missing here: %s. Stop its producers, and send these records again.";
    return grown.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new CommandError("SOURCE_CHANGED", message.formatted(String.join(", ", grown))));
  }

  private void say(String sentence) {
    if (!connection.json()) {
      connection.out().println(sentence);
      connection.out().flush();
    }
  }

  private void printAborted(Set<UUID> ids) {
    JsonArray aborted = new JsonArray();
    List<String> places = new ArrayList<>();
    for (DescribedMirrorTopic topic :
        topics().stream().filter(it -> ids.contains(it.topicId())).toList()) {
      for (var one : topic.aborted()) {
        aborted.add(
            JsonObject.of(
                "topic",
                topic.name(),
                "partition",
                one.partition(),
                "producerId",
                one.producerId(),
                "firstOffset",
                one.firstOffset()));
        places.add(
            "producer %s, in %s-%s from offset %s"
                .formatted(
                    one.producerId(),
                    topic.name(),
                    one.partition(),
                    Counts.text(one.firstOffset())));
      }
    }
    json.put("aborted", aborted);
    if (!places.isEmpty()) {
      say(
          "Aborted %s: %s."
              .formatted(Counts.of(places.size(), "open transaction"), String.join("; ", places)));
    }
  }

  /** Until the step is done, or {@code --timeout} has passed. */
  private PromoteMirrorResponse repeat(PromotionStep step, PromoteMirrorRequest request)
      throws InterruptedException {
    long startMs = Clock.SYSTEM.nowMs();
    long showAtMs = startMs + SHOW_AFTER_MS;
    List<String> shown = List.of();
    while (true) {
      PromoteMirrorResponse answer = take(step, request);
      long nowMs = Clock.SYSTEM.nowMs();
      if (answer.waiting().isEmpty() || nowMs - startMs >= limit().toMillis()) {
        return answer;
      }
      if (nowMs >= showAtMs && !connection.json()) {
        for (String reason : answer.waiting()) {
          if (!shown.contains(reason)) {
            connection.err().println("Waiting: " + reason);
          }
        }
        connection.err().flush();
        shown = answer.waiting();
        showAtMs = nowMs + SHOW_AFTER_MS;
      }
      Thread.sleep(PAUSE_MS);
    }
  }

  private Duration limit() {
    return connection.option("--timeout").isPresent() ? connection.timeout() : DEFAULT_LIMIT;
  }

  private int timedOut(String outcome, List<String> waiting) {
    String message =
        "Still waiting after %s s: %s %s"
            .formatted(limit().toSeconds(), String.join(" ", waiting), outcome);
    return connection.fail(new CommandError("TIMED_OUT", message));
  }

  private PromoteMirrorRequest about(Set<UUID> topicIds) {
    return new PromoteMirrorRequest().name(name).topicIds(List.copyOf(topicIds));
  }

  private PromoteMirrorResponse take(PromotionStep step, PromoteMirrorRequest request) {
    return tools.mirrors().promote(step, request).await().indefinitely();
  }
}
