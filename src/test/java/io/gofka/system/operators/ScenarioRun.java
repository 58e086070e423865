package io.gofka.system.operators;

import io.gofka.system.operators.Step.CopyUse;
import io.gofka.system.operators.Step.Ending;
import io.gofka.system.operators.Violation.Rule;
import io.gofka.system.process.S3Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Carries out a scenario in new clusters, and prints each step with its time. */
final class ScenarioRun {
  /**
   * @param scenario the steps up to the failure, without the skipped steps
   */
  record Failure(Scenario scenario, Throwable cause) {
    Rule rule() {
      return cause instanceof Violation violation ? violation.rule : Rule.OTHER;
    }
  }

  private final Deployment deployment;
  private final WriteSteps writes;
  private final RestoreSteps restores;
  private final MirrorSteps mirrors;
  private final TopicSteps topics;
  private final NodeSteps nodes;
  private final CopySteps copies;
  private final BucketSteps bucket;
  private final DiskSteps disks;
  private final RecoverySteps recoveries;
  private final BackupSteps backups;

  private ScenarioRun(Deployment deployment, WriteSteps writes) {
    this.deployment = deployment;
    this.writes = writes;
    restores = new RestoreSteps(deployment, writes);
    mirrors = new MirrorSteps(deployment, writes);
    topics = new TopicSteps(deployment, restores, mirrors);
    nodes = new NodeSteps(deployment, writes);
    copies = new CopySteps(deployment, writes);
    bucket = new BucketSteps(deployment, writes, copies);
    disks = new DiskSteps(deployment, writes);
    recoveries = new RecoverySteps(deployment);
    backups = new BackupSteps(deployment, writes, mirrors);
  }

  static Optional<Failure> run(S3Server server, Scenario scenario) {
    List<Step> done = new ArrayList<>();
    try (var deployment = new Deployment(server, scenario.setup());
        var writes = new WriteSteps()) {
      System.out.println(
          Scenario.line(scenario.setup())
              + " in "
              + deployment.main.nodes.get(0).dataDir().getParent());
      var run = new ScenarioRun(deployment, writes);
      deployment.main.start();
      for (Step step : scenario.steps()) {
        long start = System.nanoTime();
        done.add(step);
        boolean isDone = run.perform(step);
        if (!isDone) {
          done.remove(done.size() - 1);
        }
        System.out.printf(
            "%6d ms %s%s%n",
            (System.nanoTime() - start) / 1_000_000,
            isDone ? "" : "skipped: ",
            Scenario.line(step));
      }
      run.finish();
      return Optional.empty();
    } catch (Exception | AssertionError failed) {
      System.out.println("Failed after " + done.size() + " steps: " + failed);
      return Optional.of(new Failure(scenario.with(done), failed));
    }
  }

  private void finish() throws Exception {
    writes.endTransaction(true);
    for (TopicModel topic : deployment.topics.values()) {
      topics.settle(topic);
    }
    // A broker's cache can hide that an object is gone.
    nodes.restart(Ending.KILL);
    checkAll();
    deployment.topics.values().forEach(bucket::verify);
    copies.discardCopy();
    disks.discardSnapshots();
    deployment.main.close();
    deployment.source.close();
    backups.checkPoints();
  }

  private boolean checkAll() throws Exception {
    for (TopicModel topic : deployment.topics.values()) {
      topics.read(topic);
    }
    copies.checkNoFalseAlarm();
    return true;
  }

  /** Returns false if the step is skipped. */
  private boolean perform(Step step) throws Exception {
    if (step instanceof Step.OnTopic it) {
      return deployment.topics.containsKey(it.topic())
          && perform(step, deployment.topics.get(it.topic()));
    } else if (step instanceof Step.Create it) {
      return topics.create(it);
    } else if (step instanceof Step.ConfigureBrokers it) {
      return topics.configureBrokers(it.settings());
    } else if (step instanceof Step.EndTransaction it) {
      return writes.endTransaction(it.commit());
    } else if (step instanceof Step.Restart it) {
      return nodes.restart(it.ending()) && checkAll();
    } else if (step instanceof Step.Balance) {
      return nodes.balance();
    } else if (step instanceof Step.SnapshotDisks) {
      return disks.snapshot();
    } else if (step instanceof Step.ExportMetadata) {
      return recoveries.export();
    } else if (step instanceof Step.Recover it) {
      return recover(it.ending());
    } else if (step instanceof Step.AwaitDeletions) {
      return restores.awaitDeletions();
    } else if (step instanceof Step.RestoreDeleted it) {
      return restores.restoreDeleted(it.as());
    } else if (step instanceof Step.RestoreInNewCluster) {
      return restoreInNewCluster();
    } else if (step instanceof Step.CopyDisks) {
      return copies.copyDisks();
    } else if (step instanceof Step.UseCopy it) {
      return useCopy(it);
    } else if (step instanceof Step.RestoreBackup) {
      return restoreBackup();
    } else if (step instanceof Step.RunBackup it) {
      return backups.run(it);
    } else if (step instanceof Step.Claim) {
      return copies.claim();
    } else if (step instanceof Step.StartMirror) {
      return mirrors.start();
    } else if (step instanceof Step.MirrorOutage it) {
      return mirrors.outage(it.ending());
    } else if (step instanceof Step.Promote it) {
      return mirrors.promote(it.force());
    }
    throw new IllegalArgumentException("nobody carries out " + step);
  }

  private boolean perform(Step step, TopicModel topic) throws Exception {
    if (step instanceof Step.Write it) {
      writes.write(deployment.home(topic.name), topic, it);
      return true;
    } else if (step instanceof Step.Configure it) {
      return topics.configure(topic, it.settings());
    } else if (step instanceof Step.AddPartition) {
      return topics.addPartition(topic);
    } else if (step instanceof Step.DeleteRecords it) {
      return topics.deleteRecords(topic, it.percent());
    } else if (step instanceof Step.Delete) {
      return topics.delete(topic);
    } else if (step instanceof Step.Read) {
      return topics.read(topic);
    } else if (step instanceof Step.Settle) {
      return topics.settle(topic);
    } else if (step instanceof Step.Failover it) {
      return nodes.failover(topic, it);
    } else if (step instanceof Step.Reassign it) {
      return nodes.reassign(topic, it);
    } else if (step instanceof Step.DamageDisk it) {
      return disks.damage(topic, it) && checkAll();
    } else if (step instanceof Step.BucketOutage) {
      return bucket.outage(topic);
    } else if (step instanceof Step.LoseObjects it) {
      return bucket.loseObjects(topic, it);
    } else if (step instanceof Step.Verify) {
      return bucket.verify(topic);
    }
    throw new IllegalArgumentException("nobody carries out " + step);
  }

  private boolean restoreInNewCluster() throws Exception {
    if (deployment.mirror == Deployment.MirrorState.COPYING
        || deployment.mainTopics().stream().noneMatch(it -> it.settings().isTiered())) {
      return false;
    }
    writes.endTransaction(false);
    copies.discardCopy();
    disks.discardSnapshots();
    recoveries.discardExport();
    restores.restoreInNewCluster();
    return true;
  }

  private boolean useCopy(Step.UseCopy step) throws Exception {
    if (!copies.useCopy(step)) {
      return false;
    }
    recoveries.onCopyUsed(step.use());
    // Now, because a later step may delete the records whose objects the copy has deleted.
    if (step.use() == CopyUse.DELETE_TOPIC && deployment.setup.nodes() == 1) {
      nodes.restart(Ending.KILL); // Empties the broker's cache.
    }
    checkAll();
    deployment.mainTopics().forEach(bucket::verify);
    return true;
  }

  private boolean restoreBackup() throws Exception {
    if (!copies.restoreBackup()) {
      return false;
    }
    disks.discardSnapshots();
    recoveries.discardExport();
    restores.forgetDeletedTopics();
    return checkAll();
  }

  private boolean recover(Ending ending) throws Exception {
    if (!recoveries.recover(ending)) {
      return false;
    }
    disks.discardSnapshots();
    restores.forgetDeletedTopics();
    return checkAll();
  }
}
