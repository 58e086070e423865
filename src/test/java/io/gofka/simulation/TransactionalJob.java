package io.gofka.simulation;

import java.util.ArrayList;
import java.util.List;

/**
 * An application with one transactional id. It reads the numbers 0, 1, 2 and so on, writes each to
 * some output partition, and commits its position as the offset of a group with the same name. Its
 * instances ({@link TransactionalProducer}) vanish, pause, and are replaced while they still run.
 */
final class TransactionalJob {
  private final TransactionWorkload workload;
  private final World world;
  private final String id;
  private final boolean allowsLateEnds;
  private final int timeoutMs;
  private final List<TransactionalProducer> instances = new ArrayList<>();
  private int commits;
  private boolean stopped;

  /**
   * @param allowsLateEnds whether a delayed EndTxn or TxnOffsetCommit of version 1 may arrive
   *     during the next transaction. That protocol can't tell the two apart, so the job's
   *     transactions are not atomic. They must still end.
   */
  TransactionalJob(TransactionWorkload workload, String id, boolean allowsLateEnds) {
    this.workload = workload;
    this.world = workload.cluster().world();
    this.id = id;
    this.allowsLateEnds = allowsLateEnds;
    this.timeoutMs = (int) (workload.sessionTimeoutMs() * world.between(1, 5));
  }

  TransactionWorkload workload() {
    return workload;
  }

  String id() {
    return id;
  }

  boolean allowsLateEnds() {
    return allowsLateEnds;
  }

  int timeoutMs() {
    return timeoutMs;
  }

  /** Transactions whose commit was confirmed. */
  int commits() {
    return commits;
  }

  void onCommitted() {
    commits++;
  }

  void start() {
    startInstance();
    strikeSoon();
  }

  void startInstance() {
    if (!stopped) {
      boolean version2 =
          workload.isCalm() ? workload.calmVersion() == 2 : !allowsLateEnds && world.chance(0.6);
      TransactionalProducer instance = new TransactionalProducer(this, version2);
      instances.add(instance);
      instance.start();
    }
  }

  /** An instance has been fenced; the last one is replaced. */
  void onFenced(TransactionalProducer instance) {
    instances.remove(instance);
    startUnlessRunning();
  }

  private void startUnlessRunning() {
    if (instances.isEmpty()) {
      startInstance();
    }
  }

  private void strikeSoon() {
    world.after(
        world.about(6 * workload.sessionTimeoutMs() * World.MILLIS),
        () -> {
          if (!workload.isHealed() && !workload.isCalm()) {
            strike();
            strikeSoon();
          }
        });
  }

  private void strike() {
    long awayMicros = world.between(1, 3L * timeoutMs * World.MILLIS / 2);
    switch ((int) world.between(0, 3)) {
      case 0 -> {
        killInstances();
        world.after(awayMicros, this::startUnlessRunning);
      }
      case 1 -> pauseInstances(awayMicros);
      case 2 -> takeOverUnnoticed(awayMicros);
      default -> startInstance();
    }
  }

  void pauseInstances(long micros) {
    instances.forEach(instance -> instance.pause(micros));
  }

  /** A new instance starts while the running instances pause. */
  void takeOverUnnoticed(long pauseMicros) {
    pauseInstances(pauseMicros);
    startInstance();
  }

  private void killInstances() {
    instances.forEach(TransactionalProducer::kill);
    instances.clear();
  }

  /** All instances vanish, whatever they are doing. */
  void stop() {
    stopped = true;
    killInstances();
  }
}
