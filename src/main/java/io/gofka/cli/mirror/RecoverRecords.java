package io.gofka.cli.mirror;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.text.TextTable;
import io.gofka.client.Gofka;
import io.gofka.common.Clock;
import io.gofka.common.Counts;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.verify.Recovery;
import io.gofka.mirror.verify.Recovery.Action;
import io.gofka.mirror.verify.Recovery.Gap;
import io.gofka.mirror.verify.Recovery.Plan;
import io.gofka.mirror.verify.Recovery.Promoted;
import io.gofka.platform.config.NamePattern;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.TopicListing;
import io.gofka.tools.clusterfile.ManagedElsewhere;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka mirror recover}. */
@Command(
    name = "recover",
    description = {
      "After a forced promotion, append the committed records that only the source has, after asking. Groups without offsets here get the source's.",
      "It compares all records of the promoted topics. If it is interrupted, run it again. A run stops any earlier run in this cluster, by the transactional id gofka-recover."
    },
    abbreviateSynopsis = true)
final class RecoverRecords implements Callable<Integer> {
  private static final int MAX_REQUEST_BYTES = 32 << 20;

  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions options;
  @Mixin private SourceOptions source;
  @Mixin private AwsRoleOption aws;

  @Parameters(paramLabel = "MIRROR", description = "Name of the mirror.")
  private String name;

  @Option(
      names = "--topics",
      paramLabel = "REGEX",
      description =
          "Compare the topics whose whole name matches, also if an earlier mirror has promoted them. Default: this mirror's promoted topics, except the internal topics of Streams.")
  private String topics;

  @Option(names = "--exclude", paramLabel = "REGEX", description = "Topics to leave out.")
  private String exclude = "";

  @Option(
      names = "--unsure-keys",
      paramLabel = "ACTION",
      description =
          "For keys of compacted topics whose last value the logs don't tell: refuse, append the source's values and deletions, or skip the keys. Default: refuse.")
  private Action unsureKeys = Action.REFUSE;

  @Option(
      names = "--old-records",
      paramLabel = "ACTION",
      description =
          "For records whose offset or timestamp retention has passed here: refuse, append, or skip. Default: refuse.")
  private Action oldRecords = Action.REFUSE;

  @Override
  public Integer call() {
    PatternOptions.check(connection, "--topics", topics);
    PatternOptions.check(connection, "--exclude", exclude);
    return connection.use(
        Map.of("max.request.size", MAX_REQUEST_BYTES),
        here -> {
          long askedAtMs = Clock.SYSTEM.nowMs();
          DescribedMirror mirror = MirrorCommand.find(Tools.of(here), name);
          if (MirrorReport.isRestore(mirror)
              || (topics == null && mirror.topics().stream().noneMatch(PromoteMirror::hasEnded))) {
            return refuse(
                "Mirror '%s' has promoted no topic of a source. If an earlier mirror has, name the topics with --topics."
                    .formatted(name));
          }
          return source.use(
              connection, mirror, aws.keys(), there -> recover(mirror, askedAtMs, there, here));
        });
  }

  private int refuse(String sentences) {
    return connection.fail(new CommandError("REFUSED", sentences));
  }

  private int recover(DescribedMirror mirror, long askedAtMs, Gofka there, Gofka here) {
    TopicListing atSource = connection.await(Tools.of(there).topics().listing());
    Set<String> leftOut = new TreeSet<>(atSource.topics().keySet());
    leftOut.addAll(atSource.errors().keySet());
    leftOut.removeIf(TopicImage::isInternal);
    Map<String, UUID> chosen =
        choose(mirror, leftOut, connection.await(Tools.of(here).topics().listing()));
    VerifyMirror.warnOfHiddenTopics(connection, Tools.of(there));
    leftOut.removeAll(chosen.keySet());
    if (chosen.isEmpty()) {
      return refuse("The source has none of these topics, or hides them from its user.");
    }
    try (var recovery = new Recovery(there, here, connection.timeout().toMillis())) {
      if (!options.isDryRun()) {
        recovery.fenceEarlierRuns();
      }
      Plan plan = recovery.plan(withTimes(chosen, mirror, askedAtMs), unsureKeys, oldRecords);
      if (!leftOut.isEmpty() || !plan.notes().isEmpty()) {
        connection.noteProblem();
      }
      JsonObject json = json(plan).put("notCompared", List.copyOf(leftOut));
      if (plan.isEmpty()) {
        if (!connection.json()) {
          print(plan, leftOut, connection.out());
        }
        String done = "Nothing to recover in " + Counts.of(chosen.size(), "topic") + ".";
        connection.print(done, json.put("recovered", true));
      } else if (options.confirms(connection, out -> print(plan, leftOut, out))) {
        Recovery.Done done = recovery.carryOut(plan);
        connection.print(
            "Appended %s, and set the offsets of %s."
                .formatted(Counts.of(done.records(), "record"), Counts.of(done.groups(), "group")),
            json.put("recovered", true));
      } else {
        connection.print(PlanOptions.UNCHANGED, json.put("recovered", false));
      }
      return 0;
    } catch (Recovery.Stopped stopped) {
      return refuse(stopped.getMessage());
    }
  }

  /**
   * Streams has built other state here, which the source's changes would falsify. The schemas count
   * whoever has created their topic, because the records have their ids.
   */
  private Map<String, UUID> choose(
      DescribedMirror mirror, Set<String> atSource, TopicListing here) {
    Map<String, Boolean> isPromoted = new TreeMap<>();
    mirror.topics().forEach(it -> isPromoted.put(it.name(), it.state() == State.PROMOTED.code()));
    var named = new NamePattern(topics == null ? "" : topics, "topics");
    var excluded = new NamePattern(exclude, "excluded topics");
    Map<String, UUID> chosen = new TreeMap<>();
    for (String topic : atSource) {
      boolean isNamed = topic.equals(TopicImage.SCHEMAS) || named.matches(topic);
      boolean isDefault = topics == null && !ManagedElsewhere.isStreamsTopic(topic, atSource);
      if ((isNamed || isDefault)
          && isPromoted.getOrDefault(topic, isNamed)
          && here.topics().containsKey(topic)
          && !excluded.matches(topic)) {
        chosen.put(topic, here.topics().get(topic).id());
      }
    }
    return chosen;
  }

  /** An unsure topic may have missed tombstones at any time. */
  private static Map<String, Promoted> withTimes(
      Map<String, UUID> topics, DescribedMirror mirror, long askedAtMs) {
    Map<String, Promoted> all = new TreeMap<>();
    topics.forEach((topic, id) -> all.put(topic, new Promoted(id, OptionalLong.empty())));
    for (var topic : mirror.topics()) {
      if (!topic.unsure() && topic.topicId().equals(topics.get(topic.name()))) {
        var completeAtMs = OptionalLong.of(askedAtMs - topic.storedCompleteAgeMs());
        all.put(topic.name(), new Promoted(topic.topicId(), completeAtMs));
      }
    }
    return all;
  }

  private static void print(Plan plan, Set<String> leftOut, PrintWriter out) {
    if (!plan.gaps().isEmpty()) {
      var table = new TextTable("APPEND TO", "RECORDS", "OFFSETS AT THE SOURCE").numbers("RECORDS");
      for (Gap gap : plan.gaps()) {
        table.add(
            gap.partition().toString(),
            Counts.text(gap.records()),
            Counts.text(gap.firstOffset()) + " to " + Counts.text(gap.lastOffset()));
      }
      table.print(out);
    }
    List<String> lines = new ArrayList<>();
    plan.tombstones()
        .forEach(
            (partition, keys) ->
                lines.add(
                    "%s gets tombstones for %s that the source no longer has."
                        .formatted(partition, Counts.of(keys, "key"))));
    lines.addAll(plan.notes());
    plan.groups()
        .forEach(
            (group, offsets) ->
                lines.add(
                    "Group %s gets its offsets in %s."
                        .formatted(group, Counts.of(offsets.size(), "partition"))));
    if (!leftOut.isEmpty()) {
      lines.add("Not compared, so the source may have more in: " + String.join(", ", leftOut));
    }
    lines.forEach(out::println);
  }

  private static JsonObject json(Plan plan) {
    var gaps =
        plan.gaps().stream()
            .map(
                it ->
                    new JsonObject()
                        .put("topic", it.partition().topic())
                        .put("partition", it.partition().partition())
                        .put("records", it.records())
                        .put("firstOffset", it.firstOffset())
                        .put("lastOffset", it.lastOffset()));
    var tombstones =
        plan.tombstones().entrySet().stream()
            .map(
                it ->
                    new JsonObject()
                        .put("topic", it.getKey().topic())
                        .put("partition", it.getKey().partition())
                        .put("keys", it.getValue()));
    return JsonObject.of(
        "partitions",
        gaps.toList(),
        "tombstones",
        tombstones.toList(),
        "groups",
        List.copyOf(plan.groups().keySet()),
        "notes",
        plan.notes());
  }
}
