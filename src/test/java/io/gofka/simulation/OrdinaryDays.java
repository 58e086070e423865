package io.gofka.simulation;

import static io.gofka.simulation.ReplicationWorkload.TOPIC;

import io.gofka.log.shard.directory.SetAsideExpiry;
import io.gofka.platform.disk.Disk;
import io.gofka.simulation.KeptFolders.Folder;
import io.gofka.simulation.LastCopyWorkload.Situation;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The end of a {@link LastCopySimulation}, when all replicas are in sync: failures that lose no
 * file, and then a short retention. {@link KeptFolders} judges what they leave.
 */
final class OrdinaryDays {
  private final LastCopyWorkload workload;
  private final World world;
  private final KeptFolders kept;
  private final BiConsumer<String, Supplier<Optional<String>>> await;

  /**
   * @param await waits until nothing is missing, or reports the invariant as violated
   */
  OrdinaryDays(LastCopyWorkload workload, BiConsumer<String, Supplier<Optional<String>>> await) {
    this.workload = workload;
    this.world = workload.cluster().world();
    this.kept = new KeptFolders(workload);
    this.await = await;
  }

  void run() {
    awaitChecks();
    if (world.chance(0.4) && hasOnlyKeptFolders()) {
      List<Folder> before = kept.all();
      if (world.chance(0.5)) {
        failOver();
      }
      List<String> damaged = damagedFiles();
      boolean losesPower = workload.hasFsync() && world.chance(0.7);
      failAllAndStartTogether(losesPower);
      String day = losesPower ? "all brokers have lost their power" : "all brokers were killed";
      kept.requireNoneBut(before, day);
      if (!damaged.containsAll(damagedFiles())) {
        throw new Violation("an ordinary day leaves no damaged file", day + ": " + damagedFiles());
      }
    }
    boolean hasAllReplicas =
        workload.histories().stream().allMatch(each -> each.state().replicas().size() > 2);
    if (world.chance(0.5) && hasAllReplicas && hasOnlyKeptFolders()) {
      returnAfterADeletion(world.oneOf(workload.brokers()));
    }
    shortenRetention();
  }

  /** Earlier faults can leave expiring folders whose offsets no later log has reached. */
  private boolean hasOnlyKeptFolders() {
    return workload.brokers().stream()
        .flatMap(broker -> workload.disk(broker).list(Disk.ROOT).stream())
        .noneMatch(name -> name.endsWith("-aside"));
  }

  private void failOver() {
    SimulatedBroker broker = world.oneOf(workload.brokers());
    world.trace("=== an ordinary failover from " + broker.name());
    write();
    broker.keepOff();
    workload.crash(broker);
    long[] ends =
        workload.histories().stream().mapToLong(each -> each.endOffsetOn(broker)).toArray();
    workload.passSessions(3);
    broker.switchOn();
    for (int i = 0; i < ends.length; i++) {
      awaitCommitted(workload.histories().get(i), ends[i]);
    }
    settle();
  }

  private List<String> damagedFiles() {
    return workload.brokers().stream()
        .flatMap(
            broker ->
                workload.disk(broker).files(".damaged").stream()
                    .map(it -> broker.name() + " " + it))
        .toList();
  }

  private void failAllAndStartTogether(boolean losesPower) {
    world.trace("=== all brokers fail, and start together");
    workload.count(Situation.ALL_STARTED_TOGETHER);
    write();
    if (losesPower) {
      workload.brokers().forEach(SimulatedBroker::keepOff);
      workload.brokers().forEach(workload::losePower);
    }
    kill(workload.brokers());
    settle();
  }

  /** The other brokers crash while a broker is stopped, and then delete all that it has. */
  private void returnAfterADeletion(SimulatedBroker away) {
    world.trace("=== " + away.name() + " stops for long");
    workload.count(Situation.RETURNED_AFTER_A_DELETION);
    List<Folder> before = kept.all();
    write();
    away.keepOff();
    away.stop();
    await.accept("brokers stop", () -> Optional.of(away.name()).filter(any -> away.isUp()));
    boolean isByTime = world.chance(0.5);
    boolean hasDiverged =
        !hasOnlyKeptFolders()
            || !workload.histories().stream().allMatch(each -> each.othersCover(away));
    if (!isByTime && hasDiverged) {
      // The next leader lacks the broker's last records. Only a stored high watermark shows that
      // they were never committed.
      workload.histories().forEach(each -> awaitCommitted(each, each.endOffsetOn(away)));
      awaitChecks();
    }
    kill(workload.brokers().stream().filter(each -> each != away).toList());
    workload.passSessions(3);
    workload.histories().forEach(each -> awaitCommitted(each, each.endOffset() + 1));
    workload.stopWriting();
    awaitChecks();
    if (isByTime) {
      setRetention(1);
      awaitChecks();
    } else {
      for (CopyHistory each : workload.histories()) {
        workload.admin().deleteRecords(each.partition().partition(), each.endOffset());
      }
      awaitChecks();
    }
    away.switchOn();
    settle();
    if (isByTime) {
      awaitRetention(before, 1);
    } else {
      kept.requireNoneBut(before, "a broker has returned after a deletion");
    }
  }

  private void shortenRetention() {
    List<Folder> before = kept.all();
    if (before.isEmpty()) {
      return;
    }
    Folder any = world.oneOf(before);
    long ageMs = any.broker().timestampMs() - any.newestMs().orElse(0);
    long retentionMs = Math.max(1, world.chance(0.5) ? ageMs / 2 : ageMs + 30_000);
    setRetention(retentionMs);
    awaitChecks();
    awaitRetention(before, retentionMs);
    if (kept.all().size() < before.size()) {
      workload.count(Situation.KEPT_FOLDER_PAST_RETENTION);
    }
  }

  private void setRetention(long retentionMs) {
    world.trace("=== retention.ms=" + retentionMs);
    workload.histories().forEach(each -> each.mayDelete(Long.MAX_VALUE));
    workload.admin().configure(TOPIC, "retention.ms", String.valueOf(retentionMs));
  }

  private void awaitRetention(List<Folder> before, long retentionMs) {
    await.accept("no kept folder outlasts the retention", () -> kept.pastRetention(retentionMs));
    kept.requireStillKept(before, retentionMs);
  }

  private void write() {
    workload.startWriting();
    workload.passSessions(1 + world.random().nextDouble());
  }

  /** The brokers start again within half a session timeout. */
  private void kill(List<SimulatedBroker> brokers) {
    brokers.forEach(SimulatedBroker::keepOff);
    brokers.forEach(workload::crash);
    workload.passSessions((double) world.between(0, 2));
    for (SimulatedBroker broker : brokers) {
      world.after(
          world.between(0, workload.sessionTimeoutMs() * World.MILLIS / 2), broker::switchOn);
    }
    workload.passSessions(1);
  }

  private void awaitCommitted(CopyHistory history, long endOffset) {
    await.accept(
        "writes go on after an ordinary failure",
        () ->
            Optional.of(history.partition() + " is " + history.state())
                .filter(any -> history.endOffset() < endOffset));
  }

  private void settle() {
    workload.passSessions(3);
    workload.stopWriting();
    workload.passSessions(0.5);
    await.accept("all replicas get in sync", workload::missing);
    awaitChecks();
  }

  /** Until each broker has stored its high watermarks, and has checked its logs and folders. */
  private void awaitChecks() {
    world.runUntil(world.nowMicros() + (SetAsideExpiry.CHECK_INTERVAL_MS + 2_000) * World.MILLIS);
  }
}
