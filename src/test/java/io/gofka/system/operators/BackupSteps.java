package io.gofka.system.operators;

import io.gofka.system.operators.Step.Delivery;
import io.gofka.system.operators.Step.Keys;
import io.gofka.system.operators.Step.Times;
import io.gofka.system.operators.Violation.Rule;
import io.gofka.system.process.TestFolders;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs {@code gofka backup} on the main cluster, and remembers what each point must hold. After the
 * scenario, each point is restored in another cluster, and judged by docs/backup.md.
 */
final class BackupSteps {
  /** False up to release 0.3.0. */
  private static final boolean HAS_BACKUP =
      Deployment.help("backup").contains("gofka backup restore");

  /** These settings decide about records, so they count also if they are the brokers' defaults. */
  private static final List<String> ALWAYS_RESTORED =
      List.of("cleanup.policy", "retention.ms", "retention.bytes", "message.timestamp.type");

  /**
   * Validation needs {@code _schemas}, which no scenario has. A tiered topic's settings may
   * contradict a default of the brokers that has changed later.
   */
  private static final Pattern MAY_BE_REFUSED =
      Pattern.compile(".*\\.(validation|subject)\\b.*|local\\.retention\\..*|cleanup\\.policy");

  private record SavedTopic(TopicModel model, Map<String, String> settings) {}

  /**
   * @param began before the round
   * @param time as the round has printed it
   * @param endOffsets before the round; markers of transactions may follow
   */
  private record Point(
      Path folder,
      Instant began,
      String time,
      List<SavedTopic> topics,
      Map<TopicPartition, Long> endOffsets,
      Map<String, Map<TopicPartition, OffsetAndMetadata>> groups) {}

  private final Deployment deployment;
  private final Site main;
  private final Site target;
  private final WriteSteps writes;
  private final MirrorSteps mirrors;
  private final Path backups = TestFolders.create("operators-backups");
  private final List<Point> points = new ArrayList<>();

  BackupSteps(Deployment deployment, WriteSteps writes, MirrorSteps mirrors) {
    this.deployment = deployment;
    this.main = deployment.main;
    this.target = deployment.restored;
    this.writes = writes;
    this.mirrors = mirrors;
  }

  /** Returns false if the step is skipped. */
  boolean run(Step.RunBackup step) throws Exception {
    List<TopicModel> topics = new ArrayList<>(deployment.mainTopics());
    TopicModel mirrored = deployment.topics.get(Step.MIRRORED_TOPIC);
    // A mirror that may have missed tombstones and markers has no model of its own.
    boolean hasMirrored =
        deployment.isMirrored(Step.MIRRORED_TOPIC) && !mirrored.mayHaveRemovedTombstones();
    if (!HAS_BACKUP || (topics.isEmpty() && !hasMirrored)) {
      return false;
    }
    commit(step, topics);
    String options = step.full() ? " --full" : "";
    if (hasMirrored) {
      mirrors.checkCopy();
      topics.add(mirrored);
    } else if (deployment.isMirrored(Step.MIRRORED_TOPIC)) {
      options += " --exclude " + Step.MIRRORED_TOPIC;
    }
    Map<TopicPartition, Long> ends = new HashMap<>();
    for (TopicModel topic : topics) {
      for (TopicPartition partition : topic.partitions().keySet()) {
        ends.put(partition, main.offset(partition, OffsetSpec.latest()));
      }
    }
    var groups = groups(main, ends.keySet());

    Path folder = backups.resolve(main.admin().describeCluster().clusterId().get());
    Instant began = Instant.now();
    JsonObject printed = completeRound("backup run " + folder + " --json" + options, topics);
    printed.getJsonArray("warnings").forEach(it -> System.out.println("          " + it));

    List<SavedTopic> saved = new ArrayList<>();
    for (TopicModel topic : topics) {
      saved.add(new SavedTopic(topic.copy(), restorableSettings(topic.name)));
    }
    points.add(new Point(folder, began, printed.getString("time"), saved, ends, groups));
    return true;
  }

  /** A round is incomplete while compaction keeps removing tombstones that it may need. */
  private JsonObject completeRound(String command, List<TopicModel> topics) {
    boolean mayBeOvertaken = topics.stream().anyMatch(it -> it.settings().removesTombstones());
    Site.Printed[] last = {null};
    main.awaitCommand(
        command,
        printed -> {
          last[0] = printed;
          return !mayBeOvertaken || !printed.out().contains("copied again in vain");
        });
    Violation.unless(last[0].exitCode() == 0, Rule.COMMAND_FAILED, command + ": " + last[0]);
    return new JsonObject(last[0].out());
  }

  private void commit(Step.RunBackup step, List<TopicModel> topics) throws Exception {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    for (TopicModel topic : topics) {
      topic
          .partitions()
          .forEach(
              (partition, model) ->
                  offsets.put(
                      partition,
                      new OffsetAndMetadata(
                          model.endOffset() * step.percent() / 100, "round " + points.size())));
    }
    if (!offsets.isEmpty()) {
      Site.request(() -> main.admin().alterConsumerGroupOffsets(step.group(), offsets).all());
    }
  }

  /** The groups that have offsets in these partitions. */
  private static Map<String, Map<TopicPartition, OffsetAndMetadata>> groups(
      Site site, Set<TopicPartition> partitions) throws Exception {
    Map<String, Map<TopicPartition, OffsetAndMetadata>> groups = new TreeMap<>();
    for (GroupListing group : site.admin().listGroups().all().get()) {
      var answer = site.admin().listConsumerGroupOffsets(group.groupId());
      var offsets = new HashMap<>(answer.partitionsToOffsetAndMetadata().get());
      offsets.keySet().retainAll(partitions);
      if (!offsets.isEmpty()) {
        groups.put(group.groupId(), offsets);
      }
    }
    return groups;
  }

  private Map<String, String> restorableSettings(String topic) throws Exception {
    Map<String, String> settings = new TreeMap<>(main.ownSettings(Site.topic(topic)));
    Map<String, String> effective = main.settings(topic).values();
    ALWAYS_RESTORED.forEach(name -> settings.put(name, effective.get(name)));
    // These settings name the brokers of the first cluster.
    settings.keySet().removeIf(name -> name.endsWith(".throttled.replicas"));
    return settings;
  }

  /** Restores the points one after the other in a new node, which is emptied between them. */
  void checkPoints() throws Exception {
    for (Point point : points) {
      long start = System.nanoTime();
      if (target.nodes.get(0).isRunning()) {
        emptyTarget();
      } else {
        target.start();
      }
      System.out.println("          Restoring the point of " + point.time);
      check(point);
      System.out.printf("%6d ms restored and read%n", (System.nanoTime() - start) / 1_000_000);
    }
    target.close();
    TestFolders.delete(backups);
  }

  private void emptyTarget() throws Exception {
    var groups = target.admin().listGroups().all().get().stream().map(GroupListing::groupId);
    target.admin().deleteConsumerGroups(groups.toList()).all().get();
    target.admin().deleteTopics(target.topicIds().keySet()).all().get();
    target.awaitMetadata();
  }

  private void check(Point point) throws Exception {
    var printed =
        new JsonObject(
            target.gofka("backup restore " + point.folder + " --yes --json --at " + point.time));
    target.awaitMetadata();
    Set<TopicPartition> partitions = new HashSet<>();
    for (String topic : target.topicIds().keySet()) {
      target
          .partitions(topic)
          .forEach(it -> partitions.add(new TopicPartition(topic, it.partition())));
    }
    expect("the partitions", point.endOffsets.keySet(), partitions);
    expect("the groups", point.groups, groups(target, partitions));
    for (var end : point.endOffsets.entrySet()) {
      long restored = target.offset(end.getKey(), OffsetSpec.latest());
      Violation.unless(
          restored >= end.getValue(),
          Rule.OFFSET_REPEATED,
          end.getKey() + " ended at " + end.getValue() + ", and is restored up to " + restored);
    }
    for (SavedTopic saved : point.topics) {
      String name = saved.model.name;
      TopicSettings settings = target.settings(name);
      checkSettings(point, saved, settings, printed.getJsonArray("omittedSettings").getList());
      TopicModel topic = saved.model.copy(name, saved.model.partitions().size(), settings);
      // A new producer's commit must not end a restored transaction.
      writes.write(
          target,
          topic,
          new Step.Write(name, 1, Keys.UNIQUE, Times.NOW, "none", Delivery.COMMITTED));
      new TopicCheck(target, topic).run();
    }
  }

  /**
   * @param omitted the settings that the restore has named as not taken
   */
  private static void checkSettings(
      Point point, SavedTopic saved, TopicSettings restored, List<?> omitted) {
    String topic = saved.model.name;
    saved.settings.forEach(
        (name, value) -> {
          boolean isRefused =
              MAY_BE_REFUSED.matcher(name).matches()
                  && omitted.contains(topic + ": " + name + "=" + value);
          boolean isExtended =
              name.equals("retention.ms")
                  && isLongerByAge(Long.parseLong(value), restored.number(name), point);
          if (!isRefused && !isExtended) {
            expect(name + " of " + topic, value, restored.values().get(name));
          }
        });
  }

  private static boolean isLongerByAge(long savedMs, long restoredMs, Point point) {
    long maxAgeMs = Duration.between(point.began, Instant.now()).toMillis() + 1;
    long hourMs = Duration.ofHours(1).toMillis();
    // A retention below an hour grows by an hour and by the age of the oldest record.
    boolean keepsForAnHour = savedMs < hourMs && restoredMs >= savedMs + hourMs;
    return savedMs >= 0
        && (keepsForAnHour
            || (maxAgeMs > savedMs / 10
                && restoredMs > savedMs
                && restoredMs - savedMs <= maxAgeMs));
  }

  private static void expect(String what, Object saved, Object restored) {
    Violation.unless(
        saved.equals(restored),
        Rule.WRONG_ANSWER,
        what + ": " + saved + " before the round, and " + restored + " after the restore");
  }
}
