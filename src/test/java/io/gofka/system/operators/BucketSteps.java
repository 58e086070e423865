package io.gofka.system.operators;

import io.gofka.system.operators.Step.Ending;
import io.gofka.system.operators.Step.Loss;
import java.util.List;

/** Disturbs and examines the bucket. A step returns false if it is skipped. */
final class BucketSteps {

  private final Deployment deployment;
  private final Site main;
  private final WriteSteps writes;
  private final CopySteps copies;

  BucketSteps(Deployment deployment, WriteSteps writes, CopySteps copies) {
    this.deployment = deployment;
    this.main = deployment.main;
    this.writes = writes;
    this.copies = copies;
  }

  boolean outage(TopicModel topic) throws Exception {
    // A replica that has to begin at the bucket's end needs the bucket once.
    Site site = deployment.home(topic.name);
    writes.write(site, topic, Step.Write.ordinary(topic.name));
    deployment.server.pause();
    try {
      writes.write(site, topic, Step.Write.ordinary(topic.name));
    } finally {
      deployment.server.resume();
    }
    return true;
  }

  boolean loseObjects(TopicModel topic, Step.LoseObjects step) throws Exception {
    Loss loss = step.loss();
    if (deployment.isAtSource(topic.name)
        || !topic.settings().uploads()
        || !canRepair(topic, loss)) {
      return false;
    }
    TopicSteps.awaitUploads(main, topic);
    String folder = main.folder(topic.name);
    main.awaitReplicas();
    if (!step.whileRunning()) {
      main.end(Ending.STOP);
    }
    if (canRepair(topic, loss)) {
      choose(deployment.objects(folder), loss).forEach(deployment::deleteObject);
      copies.onObjectsLost();
    }
    main.start();
    TopicSteps.attemptChange(main, topic, "local.retention.ms=1");
    if (step.whileRunning()) {
      if (step.loss() == Loss.MANIFESTS) {
        main.expectMissingManifest();
      }
      var check = new TopicCheck(main, topic);
      check.runRepeatedly();
      TopicSteps.awaitRetention(main, topic);
      check.run();
      if (Deployment.PROTECTS_BUCKET
          && main.attempt("tiered verify " + topic.name).exitCode() != 0) {
        // Only a new leader is sure to list the folder within the hour.
        main.end(Ending.STOP);
        main.start();
      }
    }
    verify(topic);
    return true;
  }

  /** Without any copy of its records, a lost object stops all consumers until it is put back. */
  private static boolean canRepair(TopicModel topic, Loss loss) {
    topic.allowCleanup();
    return loss == Loss.MANIFESTS
        || topic.partitions().values().stream().allMatch(PartitionModel::isWhollyOnDisks);
  }

  private static List<String> choose(List<String> keys, Loss loss) {
    return switch (loss) {
      case EVERYTHING -> keys;
      case MANIFESTS -> ending(keys, ".manifest");
      case ONE_LOG -> middle(ending(keys, ".log"));
      case ONE_META -> middle(ending(keys, ".meta"));
    };
  }

  private static List<String> ending(List<String> keys, String suffix) {
    return keys.stream().filter(key -> key.endsWith(suffix)).toList();
  }

  private static List<String> middle(List<String> keys) {
    return keys.stream().skip(keys.size() / 2).limit(1).toList();
  }

  /** The command is repeated, because a repair or an election may be under way. */
  boolean verify(TopicModel topic) {
    if (!Deployment.PROTECTS_BUCKET || !topic.settings().isTiered()) {
      return false;
    }
    deployment
        .home(topic.name)
        .awaitCommand("tiered verify " + topic.name + " --content", it -> it.exitCode() == 0);
    return true;
  }
}
