package io.gofka.system.operators;

import io.gofka.system.operators.Violation.Rule;
import io.gofka.system.process.Await;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Restores topics from the bucket. A step returns false if it is skipped or rightly refused. */
final class RestoreSteps {
  private static final Pattern ALL_EXPIRED =
      Pattern.compile("older than (retention\\.ms=\\d+), so");

  /** What a topic had in the bucket, at least, at a time of {@link System#nanoTime}. */
  record Uploads(String folder, List<Long> endOffsets, long seenAtNanos) {}

  private record Restorable(Uploads uploads, TopicModel topic) {
    String command(String name) {
      return "tiered restore " + uploads.folder + " --as " + name;
    }

    long requiredEndOffset(TopicPartition partition) {
      return topic
          .partitions()
          .get(partition)
          .requiredEndOffset(uploads.endOffsets.get(partition.partition()));
    }

    /** The number of partitions up to the last that has a record to restore. */
    int requiredPartitions() {
      return topic.partitions().keySet().stream()
          .filter(it -> requiredEndOffset(it) > 0)
          .mapToInt(it -> it.partition() + 1)
          .max()
          .orElse(0);
    }
  }

  private final Deployment deployment;
  private final Site main;
  private final WriteSteps writes;
  private final List<Restorable> givenUp = new ArrayList<>();

  RestoreSteps(Deployment deployment, WriteSteps writes) {
    this.writes = writes;
    this.deployment = deployment;
    this.main = deployment.main;
  }

  /** Empty unless the topic is tiered in the main cluster. */
  Optional<Uploads> uploads(TopicModel topic) throws Exception {
    if (!topic.settings().isTiered() || deployment.isAtSource(topic.name)) {
      return Optional.empty();
    }
    List<Long> ends = new ArrayList<>();
    for (TopicPartition partition : topic.partitions().keySet()) {
      ends.add(main.offset(partition, OffsetSpec.latestTiered()) + 1);
    }
    return Optional.of(new Uploads(main.folder(topic.name), ends, System.nanoTime()));
  }

  /** The topic is deleted, or no longer tiered. */
  void onGivenUp(Uploads uploads, TopicModel topic) {
    givenUp.add(new Restorable(uploads, topic.copy()));
  }

  void forgetDeletedTopics() {
    givenUp.clear();
  }

  boolean restoreDeleted(String name) throws Exception {
    if (!Deployment.PROTECTS_BUCKET
        || givenUp.isEmpty()
        || deployment.topics.containsKey(name)
        || deployment.isAtSource(name)) {
      return false;
    }
    Restorable deleted = givenUp.remove(givenUp.size() - 1);
    Site.Printed list = main.attempt("tiered restore");
    String command = deleted.command(name);
    Site.Printed printed = main.attempt(command);
    if (printed.err().contains("Give another value with --config")) {
      // The brokers' defaults may have changed so that they contradict the topic's settings.
      command += " -c cleanup.policy=delete -c local.retention.ms=-2 -c local.retention.bytes=-2";
      printed = main.attempt(command);
    }
    Matcher expired = ALL_EXPIRED.matcher(printed.err());
    if (expired.find()) {
      printed = main.attempt(command + " -c " + expired.group(1));
    }
    // Measured from before the deletion until after the answer, so slowness only excuses.
    boolean isInTime =
        Duration.ofNanos(System.nanoTime() - deleted.uploads.seenAtNanos).toMillis()
            < deployment.setup.deleteDelayMs();
    if (isInTime && deleted.requiredPartitions() > 0) {
      Violation.unless(
          list.out().contains(deleted.uploads.folder),
          Rule.WRONG_ANSWER,
          deleted.uploads + " is not in " + list);
      Violation.unless(printed.exitCode() == 0, Rule.COMMAND_FAILED, printed.toString());
    }
    if (printed.exitCode() == 0) {
      onRestored(deleted, name, printed.out());
    }
    return printed.exitCode() == 0;
  }

  boolean awaitDeletions() {
    if (!deployment.setup.hasShortDelay() || deployment.hasConflict || givenUp.isEmpty()) {
      return false;
    }
    for (Restorable deleted : givenUp) {
      String folder = deleted.uploads.folder;
      Await.until(
          () -> "the deletion of " + deployment.objects(folder) + "; " + main.attempt("tiered"),
          () -> deployment.objects(folder).isEmpty());
    }
    return true;
  }

  void restoreInNewCluster() throws Exception {
    Map<TopicModel, Uploads> tiered = new LinkedHashMap<>();
    for (TopicModel topic : deployment.mainTopics()) {
      if (topic.settings().isTiered() && hasOwnHistory(topic)) {
        tiered.put(topic, uploads(topic).orElseThrow());
      }
      deployment.topics.remove(topic.name);
    }
    main.close();
    forgetDeletedTopics();
    deployment.hasConflict = false;
    main.start();
    for (var each : tiered.entrySet()) {
      each.getKey().partitions().values().forEach(PartitionModel::onClusterLost);
      restoreLost(new Restorable(each.getValue(), each.getKey().copy()));
    }
  }

  /** Unless the original uploads after its copy has, a restore may find only the copy's history. */
  private boolean hasOwnHistory(TopicModel topic) throws Exception {
    if (!deployment.sharedFolders.contains(main.folder(topic.name))) {
      return true;
    }
    writes.write(main, topic, Step.Write.ordinary(topic.name));
    TopicSteps.awaitUploads(main, topic);
    return Deployment.PROTECTS_BUCKET
        && topic.settings().uploadsSoon()
        && topic.partitions().values().stream().allMatch(it -> it.required().findAny().isPresent());
  }

  private void restoreLost(Restorable lost) throws Exception {
    String name = lost.topic.name;
    Site.Printed printed = main.attempt(lost.command(name));
    if (printed.exitCode() == 0) {
      onRestored(lost, name, printed.out());
      return;
    }
    var refusals = new StringBuilder(printed.toString());
    if (deployment.sharedFolders.contains(lost.uploads.folder)) {
      // One history must have all the original's records, and no other record.
      for (String history : histories(lost.uploads.folder)) {
        try {
          onRestored(lost, name, main.gofka(lost.command(name) + " --history " + history));
          return;
        } catch (Violation ofTheCopy) {
          refusals.append('\n').append(history).append(": ").append(ofTheCopy.getMessage());
          main.deleteTopic(name);
        }
      }
    }
    Violation.unless(lost.requiredPartitions() == 0, Rule.COMMAND_FAILED, refusals.toString());
  }

  private List<String> histories(String folder) {
    return new JsonObject(main.gofka("tiered restore --json"))
        .getJsonArray("folders").stream()
            .map(JsonObject.class::cast)
            .filter(it -> it.getString("folder").equals(folder))
            .flatMap(it -> it.getJsonArray("histories").stream())
            .map(String::valueOf)
            .toList();
  }

  private void onRestored(Restorable restorable, String name, String printed) throws Exception {
    if (printed.contains("made again from the uploads")) {
      main.expectMissingManifest(); // The old cluster ended within an upload.
    }
    main.awaitMetadata();
    int count = main.partitions(name).size();
    Violation.unless(
        count >= restorable.requiredPartitions(),
        Rule.RECORD_LOST,
        name + " is restored with only " + count + " partitions");
    TopicModel topic = restorable.topic.copy(name, count, main.settings(name));
    for (var partition : topic.partitions().entrySet()) {
      long uploadedEnd =
          restorable.uploads.endOffsets.stream()
              .skip(partition.getKey().partition())
              .findFirst()
              .orElse(0L);
      partition
          .getValue()
          .onRestored(uploadedEnd, main.offset(partition.getKey(), OffsetSpec.latest()));
    }
    new TopicCheck(main, topic).run();
    deployment.topics.put(name, topic);
  }
}
