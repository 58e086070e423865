package io.gofka.system.operators;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.operators.Step.Ending;
import io.gofka.system.operators.Violation.Rule;
import io.gofka.system.process.Broker;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.TestFolders;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Loses the metadata of all controllers, and recovers from an export by the steps of
 * docs/disaster-recovery.md. A step returns false if it is skipped.
 */
final class RecoverySteps {
  private static final String HOLD = "gofka.recovery.hold";
  private static final Pattern LATER_START =
      Pattern.compile("(\\S+) has uploads or deletions from a later start");

  /** False up to release 0.3.0. */
  private static final boolean HAS_END_HOLD = Deployment.help("metadata").contains("end-hold");

  /** What the operator knows of a topic, to repeat the changes since the export. */
  private record Wanted(TopicModel topic, Uuid id, Map<String, String> settings) {}

  private final Deployment deployment;
  private final Site main;
  private final Path folder = TestFolders.create("operators-recovery");

  /** Empty without an export. */
  private Optional<Deployment.MirrorState> exportedMirror = Optional.empty();

  private boolean hasCopyClaimed;

  RecoverySteps(Deployment deployment) {
    this.deployment = deployment;
    this.main = deployment.main;
  }

  boolean export() {
    if (!HAS_END_HOLD || hasCopyClaimed) {
      return false;
    }
    TestFolders.delete(folder.resolve("export"));
    main.gofka("metadata export " + file("export"));
    exportedMirror = Optional.of(deployment.mirror);
    return true;
  }

  /**
   * Only a later export rules out a copy's uploads, and no export does after the copy's claim. The
   * operator would have to know which history is the cluster's own.
   */
  void onCopyUsed(Step.CopyUse use) {
    hasCopyClaimed |= use == Step.CopyUse.CLAIM;
    if (exportedMirror.isPresent() && !export()) {
      discardExport();
    }
  }

  /** After a restore, the export describes other disks. */
  void discardExport() {
    exportedMirror = Optional.empty();
  }

  boolean recover(Ending ending) throws Exception {
    // A lost mirror can't go on with its topics. RecoveryIT repeats a lost promotion.
    if (!exportedMirror.equals(Optional.of(deployment.mirror))) {
      return false;
    }
    Map<String, String> defaults = main.ownSettings(Site.broker(""));
    Map<String, Uuid> ids = main.topicIds();
    List<Wanted> topics = new ArrayList<>();
    for (TopicModel it : deployment.mainTopics()) {
      topics.add(new Wanted(it, ids.get(it.name), main.ownSettings(Site.topic(it.name))));
    }

    main.end(ending);
    main.nodes.forEach(node -> TestFolders.delete(node.dataDir().resolve("metadata")));
    String plan = createQuorum();
    if (ending == Ending.KILL) {
      main.expectMissingManifest(); // The kill may come between an upload and its manifest.
    }
    Site.launch(main.nodes);
    main.awaitMetadata();
    // An empty replica waits for a deleted manifest until tiering is switched off again.
    if (!plan.contains(".manifest is missing")) {
      main.awaitReplicas();
    }
    deployment.hasConflict = true;

    for (var recovered : main.topicIds().entrySet()) {
      if (!ids.containsValue(recovered.getValue())) {
        main.deleteTopic(recovered.getKey());
      }
    }
    repeatSettings(Site.broker(""), defaults);
    for (Wanted topic : topics) {
      repeatChanges(topic);
    }
    main.awaitMetadata();
    main.awaitReplicas();
    main.gofka("metadata end-hold --yes");
    main.awaitMetadata();
    return true;
  }

  /** Returns what the plan has printed. */
  private String createQuorum() {
    List<String> plan = new ArrayList<>(List.of("metadata", "plan", file("export")));
    plan.addAll(List.of("--out", file("plan"), "--config", config(main.node(1))));
    for (Broker node : main.nodes) {
      String inspection = file(node.port() + ".inspection");
      Site.offline("metadata", "inspect", inspection, "--config", config(node));
      plan.add(inspection);
    }
    ForkedProcess.Result planned = runWithBucket(plan);
    // A replaced disk or deleted records leave a restart in doubt. The export is from after each
    // use of a copy.
    List<String> asked =
        LATER_START.matcher(planned.all()).results().map(it -> it.group(1)).toList();
    if (!asked.isEmpty()) {
      plan.addAll(List.of("--trust", String.join(",", asked)));
      planned = runWithBucket(plan);
    }
    System.out.println(planned.all());
    Violation.unless(planned.exitCode() == 0, Rule.COMMAND_FAILED, plan + ": " + planned.all());
    for (Broker node : main.nodes) {
      Site.offline("metadata", "recover", file("plan"), "--config", config(node), "--yes");
    }
    return planned.all();
  }

  /** In a process of its own, whose environment has the bucket's keys. */
  private ForkedProcess.Result runWithBucket(List<String> arguments) {
    var command = GofkaProcess.shortLived("256m", List.of(), arguments.toArray(String[]::new));
    try (var process = ForkedProcess.start(command, deployment.server.environment(), null)) {
      return process.await(LIMIT);
    }
  }

  private void repeatChanges(Wanted wanted) throws Exception {
    TopicModel topic = wanted.topic;
    int partitions = topic.partitions().size();
    if (main.topicIds().containsValue(wanted.id)) {
      main.increasePartitions(topic.name, partitions);
      repeatSettings(Site.topic(topic.name), wanted.settings);
      repeatDeletionsOfRecords(topic);
      topic.onReplicaAdded();
    } else {
      Violation.unless(
          topic.partitions().values().stream().allMatch(it -> it.endOffset() == 0),
          Rule.RECORD_LOST,
          topic.name + " had records, and is not recovered");
      main.createTopic(topic.name, partitions, wanted.settings);
    }
  }

  /** Only the metadata and a later manifest have the start of a tiered partition. */
  private void repeatDeletionsOfRecords(TopicModel topic) throws Exception {
    if (!topic.settings().uploads()) {
      return;
    }
    for (var partition : topic.partitions().entrySet()) {
      long before = partition.getValue().deletedBefore();
      if (before > 0) {
        main.awaitOffset(partition.getKey(), OffsetSpec.latest(), before);
        var records = Map.of(partition.getKey(), RecordsToDelete.beforeOffset(before));
        Violation.unless(
            Site.request(() -> main.admin().deleteRecords(records).all()),
            Rule.COMMAND_FAILED,
            "DeleteRecords is refused");
      }
    }
  }

  private void repeatSettings(ConfigResource resource, Map<String, String> wanted)
      throws Exception {
    Map<String, String> changes = new TreeMap<>(main.ownSettings(resource));
    changes.remove(HOLD);
    if (Boolean.parseBoolean(changes.get("remote.storage.enable"))
        && !Boolean.parseBoolean(wanted.get("remote.storage.enable"))) {
      var disabled = Scenario.pairs(ScenarioGenerator.NOT_TIERED);
      main.alter(resource, disabled);
      changes.putAll(disabled);
    }
    changes.replaceAll((name, value) -> Step.DEFAULT);
    changes.putAll(wanted);
    Violation.unless(
        main.alter(resource, changes), Rule.COMMAND_FAILED, resource + " refuses " + changes);
  }

  private String file(String name) {
    return folder.resolve(name).toString();
  }

  private static String config(Broker node) {
    return node.dataDir().resolveSibling("node.yaml").toString();
  }
}
