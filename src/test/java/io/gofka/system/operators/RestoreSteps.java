package io.gofka.system.operators;

import io.gofka.system.operators.Violation.Rule;
import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Restores topics from the bucket. A step returns false if it is skipped or rightly refused. */
final class RestoreSteps {
  /** What a topic had in the bucket, at least, at a time of {@link System#nanoTime}. */
  record Uploads(String folder, List<Long> endOffsets, long seenAtNanos) {}

  private record Restorable(Uploads uploads, TopicModel topic) {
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
  private final List<Restorable> givenUp = new ArrayList<>();

  RestoreSteps(Deployment deployment) {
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
    Site.Printed printed = attemptRestore(deleted, name);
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
      onRestored(deleted, name);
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
          Site.LIMIT,
          () -> deployment.objects(folder).isEmpty());
    }
    return true;
  }

  void restoreInNewCluster() throws Exception {
    Map<TopicModel, Uploads> tiered = new LinkedHashMap<>();
    for (TopicModel topic : deployment.mainTopics()) {
      uploads(topic)
          .filter(it -> !deployment.sharedFolders.contains(it.folder))
          .ifPresent(it -> tiered.put(topic, it));
      deployment.topics.remove(topic.name);
    }
    main.close();
    forgetDeletedTopics();
    deployment.hasConflict = false;
    main.start();
    for (var each : tiered.entrySet()) {
      var lost = new Restorable(each.getValue(), each.getKey().copy());
      Site.Printed printed = attemptRestore(lost, lost.topic.name);
      if (printed.exitCode() == 0) {
        onRestored(lost, lost.topic.name);
      } else {
        Violation.unless(lost.requiredPartitions() == 0, Rule.COMMAND_FAILED, printed.toString());
      }
    }
  }

  private Site.Printed attemptRestore(Restorable restorable, String name) {
    return main.attempt("tiered restore " + restorable.uploads.folder + " --as " + name);
  }

  private void onRestored(Restorable restorable, String name) throws Exception {
    main.awaitMetadata();
    int count = main.partitions(name).size();
    Violation.unless(
        count >= restorable.requiredPartitions(),
        Rule.RECORD_LOST,
        name + " is restored with only " + count + " partitions");
    TopicModel topic = restorable.topic.copy(name, count, main.settings(name));
    for (var partition : topic.partitions().entrySet()) {
      long uploadedEnd = restorable.uploads.endOffsets.get(partition.getKey().partition());
      partition
          .getValue()
          .onRestored(uploadedEnd, main.offset(partition.getKey(), OffsetSpec.latest()));
    }
    deployment.topics.put(name, topic);
    new TopicCheck(main, topic).run();
  }
}
