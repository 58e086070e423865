package io.gofka.system.operators;

import io.gofka.log.tier.format.MarkObject;
import io.gofka.system.operators.Step.CopyUse;
import io.gofka.system.operators.Step.Ending;
import io.gofka.system.operators.Violation.Rule;
import io.gofka.system.process.Await;
import io.gofka.system.process.TestFolders;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Copies a cluster's disks, and starts the copy with the same bucket. A step returns false if it is
 * skipped.
 *
 * <p>The copy of a single node runs beside the original. The copy of three nodes would connect to
 * the original's controllers, so it takes turns with the original at the same addresses.
 */
final class CopySteps {
  private static final String ALARM = "tiered claim";

  /** Two delete delays, in which a copy that ignores the original would delete objects. */
  private static final int HARMFUL_ROUNDS = 20;

  private final Deployment deployment;
  private final Site main;
  private final WriteSteps writes;
  private final Path disks = TestFolders.create("operators-copy");
  private final Map<String, TopicModel> copiedTopics = new TreeMap<>();
  private final Set<String> copiedFolders = new HashSet<>();
  private String marks;
  private boolean hasCopy;
  private boolean hasOpenTransaction;
  private boolean isStagingRunning;
  private boolean isCopyUsed;
  private boolean areObjectsLost;

  CopySteps(Deployment deployment, WriteSteps writes) {
    this.deployment = deployment;
    this.main = deployment.main;
    this.writes = writes;
  }

  boolean copyDisks() throws Exception {
    List<TopicModel> tiered =
        deployment.mainTopics().stream().filter(it -> it.settings().isTiered()).toList();
    // One model judges a mirrored topic in both clusters, so it can't go back in only one.
    if (hasCopy || deployment.mirror == Deployment.MirrorState.COPYING) {
      return false;
    }
    hasOpenTransaction = writes.hasOpenTransaction();
    tiered.forEach(it -> copiedFolders.add(main.folder(it.name)));
    marks = main.admin().describeCluster().clusterId().get() + "/marks";
    main.awaitReplicas();
    main.end(Ending.STOP);
    main.saveDisks(disks);
    deployment.mainTopics().forEach(it -> copiedTopics.put(it.name, it.copy()));

    main.start();
    // The original must reach the bucket within the delay. A slow machine can't promise that later.
    if (!tiered.isEmpty()) {
      awaitRounds(2);
    }
    hasCopy = true;
    return true;
  }

  /** Each round of a cluster leaves a mark. With a long delay, rounds are too rare to wait for. */
  private void awaitRounds(int count) {
    if (Deployment.PROTECTS_BUCKET && deployment.setup.hasShortDelay()) {
      Map<Long, Long> startByRun = new HashMap<>();
      Await.slowlyUntil(
          () -> count + " further rounds after " + startByRun,
          () ->
              lastRoundByRun().entrySet().stream()
                  .anyMatch(
                      it ->
                          it.getValue()
                              >= count
                                  + startByRun.computeIfAbsent(it.getKey(), run -> it.getValue())));
    }
  }

  private Map<Long, Long> lastRoundByRun() {
    Map<Long, Long> rounds = new HashMap<>();
    deployment.objects(marks).stream()
        .flatMap(key -> MarkObject.parse(key).stream())
        .forEach(mark -> rounds.merge(mark.run(), mark.round(), Math::max));
    return rounds;
  }

  /** The copied disks may name objects that no longer exist. */
  void onObjectsLost() {
    areObjectsLost = hasCopy;
  }

  boolean useCopy(Step.UseCopy step) throws Exception {
    // After the copy's claim, only the delay protects the original.
    boolean mayClaim = Deployment.PROTECTS_BUCKET && !deployment.setup.hasShortDelay();
    if (copiedFolders.isEmpty()
        || !copiedTopics.containsKey(step.topic())
        || (step.use() == CopyUse.CLAIM && !mayClaim)) {
      return false;
    }
    deployment.hasConflict = true;
    deployment.sharedFolders.addAll(copiedFolders);
    isCopyUsed = true;
    if (main.nodes.size() > 1) {
      useInTurn(step);
    } else {
      if (!isStagingRunning) {
        deployment.staging.loadDisks(disks);
        startCopy(deployment.staging);
        isStagingRunning = true;
      }
      use(deployment.staging, step);
    }
    awaitAlarm(main);
    return true;
  }

  private void startCopy(Site site) throws Exception {
    site.start();
    if (hasOpenTransaction) {
      WriteSteps.abortCopiedTransaction(site);
    }
  }

  private void useInTurn(Step.UseCopy step) throws Exception {
    writes.endTransaction(true); // Its producer would reach the copy.
    Path original = TestFolders.create("operators-original");
    main.awaitReplicas();
    main.end(Ending.STOP);
    main.saveDisks(original);
    main.loadDisks(disks);
    startCopy(main);
    use(main, step);
    main.end(Ending.KILL);
    main.saveDisks(disks);
    main.loadDisks(original);
    TestFolders.delete(original);
    main.start();
  }

  private void use(Site copy, Step.UseCopy step) throws Exception {
    TopicModel topic = copiedTopics.get(step.topic());
    // Before the copy's start, the original was free to delete objects after the delay.
    boolean isWhole =
        Deployment.PROTECTS_BUCKET && !deployment.setup.hasShortDelay() && !areObjectsLost;
    switch (step.use()) {
      case NOTHING -> {}
      case WRITE -> writes.write(copy, topic, Step.Write.ordinary(topic.name));
      case DELETE_TOPIC -> {
        copy.deleteTopic(topic.name);
        copiedTopics.remove(topic.name);
      }
      case DELETE_RECORDS -> {
        copy.attempt("records delete --yes --before latest " + topic.name);
        copiedTopics.remove(topic.name);
      }
      case SHORTEN_RETENTION ->
          TopicSteps.attemptChange(copy, topic, "retention.ms=1 local.retention.ms=-2");
      case DISABLE_TIERING ->
          TopicSteps.attemptChange(
              copy, topic, "remote.storage.enable=false remote.log.delete.on.disable=true");
      case CLAIM -> copy.gofka("tiered claim --yes");
    }
    if (isWhole) {
      for (TopicModel each : copiedTopics.values()) {
        TopicSteps.awaitUploads(copy, each);
        new TopicCheck(copy, each).run();
      }
    } else {
      awaitAlarm(copy);
      awaitRounds(HARMFUL_ROUNDS);
    }
  }

  /** With a long delay, the alarm may take a minute, which no run waits for. */
  private void awaitAlarm(Site site) {
    if (Deployment.PROTECTS_BUCKET && deployment.setup.hasShortDelay()) {
      site.awaitCommand("tiered", it -> it.out().contains(ALARM));
    }
  }

  void checkNoFalseAlarm() {
    if (!deployment.hasConflict) {
      String status = main.gofka("tiered");
      Violation.unless(
          !status.contains(ALARM), Rule.WRONG_ANSWER, "an alarm without a copy: " + status);
    }
  }

  /** A backup with tiered topics is whole only within the delete delay, and with all objects. */
  boolean restoreBackup() throws Exception {
    if (!hasCopy
        || isCopyUsed
        || areObjectsLost
        || !Deployment.PROTECTS_BUCKET
        || (deployment.setup.hasShortDelay() && !copiedFolders.isEmpty())
        || deployment.mirror == Deployment.MirrorState.COPYING) {
      return false;
    }
    writes.endTransaction(false);
    main.end(Ending.KILL);
    main.loadDisks(disks);
    deployment.mainTopics().forEach(it -> deployment.topics.remove(it.name));
    deployment.topics.putAll(copiedTopics);
    deployment.sharedFolders.addAll(copiedFolders);
    deployment.hasConflict = true;
    discardCopy();
    startCopy(main);
    return true;
  }

  boolean claim() {
    if (!Deployment.PROTECTS_BUCKET || !deployment.hasConflict) {
      return false;
    }
    discardCopy();
    // The bucket may store the last mark of a killed copy after the first claim.
    Await.until(
        () -> "the claim ends the alarm: " + main.attempt("tiered"),
        () -> {
          main.gofka("tiered claim --yes");
          main.awaitMetadata();
          return !main.gofka("tiered").contains(ALARM);
        });
    deployment.hasConflict = false;
    return true;
  }

  void discardCopy() {
    deployment.staging.close();
    TestFolders.delete(disks);
    copiedTopics.clear();
    copiedFolders.clear();
    hasCopy = false;
    isStagingRunning = false;
    isCopyUsed = false;
    areObjectsLost = false;
  }
}
