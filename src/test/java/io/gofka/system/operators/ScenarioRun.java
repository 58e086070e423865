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
    return switch (step) {
      case Step.OnTopic it ->
          deployment.topics.containsKey(it.topic())
              && perform(it, deployment.topics.get(it.topic()));
      case Step.Create it -> topics.create(it);
      case Step.ConfigureBrokers it -> topics.configureBrokers(it.settings());
      case Step.EndTransaction it -> writes.endTransaction(it.commit());
      case Step.Restart it -> nodes.restart(it.ending()) && checkAll();
      case Step.Balance _ -> nodes.balance();
      case Step.SnapshotDisks _ -> disks.snapshot();
      case Step.ExportMetadata _ -> recoveries.export();
      case Step.Recover it -> recover(it.ending());
      case Step.AwaitDeletions _ -> restores.awaitDeletions();
      case Step.RestoreDeleted it -> restores.restoreDeleted(it.as());
      case Step.RestoreInNewCluster _ -> restoreInNewCluster();
      case Step.CopyDisks _ -> copies.copyDisks();
      case Step.UseCopy it -> useCopy(it);
      case Step.RestoreBackup _ -> restoreBackup();
      case Step.RunBackup it -> backups.run(it);
      case Step.Claim _ -> copies.claim();
      case Step.StartMirror _ -> mirrors.start();
      case Step.MirrorOutage it -> mirrors.outage(it.ending());
      case Step.Promote it -> mirrors.promote(it.force());
    };
  }

  private boolean perform(Step.OnTopic step, TopicModel topic) throws Exception {
    return switch (step) {
      case Step.Write it -> {
        writes.write(deployment.home(topic.name), topic, it);
        yield true;
      }
      case Step.Configure it -> topics.configure(topic, it.settings());
      case Step.AddPartition _ -> topics.addPartition(topic);
      case Step.DeleteRecords it -> topics.deleteRecords(topic, it.percent());
      case Step.Delete _ -> topics.delete(topic);
      case Step.Read _ -> topics.read(topic);
      case Step.Settle _ -> topics.settle(topic);
      case Step.Failover it -> nodes.failover(topic, it);
      case Step.Reassign it -> nodes.reassign(topic, it);
      case Step.DamageDisk it -> disks.damage(topic, it) && checkAll();
      case Step.BucketOutage _ -> bucket.outage(topic);
      case Step.LoseObjects it -> bucket.loseObjects(topic, it);
      case Step.Verify _ -> bucket.verify(topic);
    };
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
