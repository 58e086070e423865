package io.gofka.streams.oracle;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.client.value.StoredRecord;
import io.gofka.simulation.Violation;
import io.gofka.streams.differential.Event;
import io.gofka.streams.oracle.Scenario.Write;
import io.gofka.streams.simulation.Deployment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Runs a scenario on the simulated cluster until the oracle accepts or rejects its output. */
final class Execution {
  private static final long ROUND_MS = 5_000;
  private static final long FAULTS_MS = 20_000;

  /** A step that doesn't wait for time has this long, which is too short to wait for silence. */
  private static final long PATIENCE_MS = 60_000;

  /** For each application: until its input is declared complete, and a margin. */
  private static final long TIMED_PATIENCE_MS = Duration.ofMinutes(12).toMillis();

  /**
   * @param subject the kind of the step that is wrong; empty when the simulation has failed
   */
  record Failure(Optional<Step.Kind> subject, RuntimeException cause, String status) {}

  private final Scenario scenario;
  private final Deployment deployment;
  private final Ending ending;
  private final Set<String> topics = new HashSet<>();
  private final Set<String> links = new HashSet<>();
  private final List<Write> committed = new ArrayList<>();

  /** The record of each element of {@link #committed}. */
  private final List<StoredRecord> stored = new ArrayList<>();

  private long lastActivityMs = Deployment.START_MS;

  private Execution(Scenario scenario) {
    this.scenario = scenario;
    this.deployment = new Deployment(scenario.cluster().seed(), this::onCommitted);
    this.ending = new Ending(scenario, deployment);
  }

  static Optional<Failure> failureOf(Scenario scenario) {
    Execution execution = new Execution(scenario);
    try {
      execution.deploy();
      return execution
          .run()
          .map(
              found ->
                  new Failure(
                      Optional.of(found.step.kind()), found, execution.deployment.status()));
    } catch (Violation found) {
      return Optional.of(new Failure(Optional.empty(), found, ""));
    }
  }

  private void deploy() {
    for (Step step : scenario.steps()) {
      if (step.kind() == Step.Kind.LINK) {
        links.add(step.name());
      }
      if (step.readsTopic()) {
        create(
            step.name(),
            scenario.cluster().partitionsOf(step.name()),
            scenario.chain().link(step).cleanupPolicy());
        scenario.chain().slow().stream()
            .filter(slow -> slow.topic().equals(step.name()))
            .filter(slow -> slow.partition() < scenario.cluster().partitionsOf(slow.topic()))
            .forEach(
                slow -> deployment.slowDown(slow.topic(), slow.partition(), slow.msPerRecord()));
      }
      Stream.of(Step.Output.values()).forEach(output -> create(step.topic(output), 1, "delete"));
    }
    for (Write write : scenario.writes()) {
      Event event = write.event();
      deployment.write(
          Topic.ofStrings(event.topic())
              .record(event.key(), event.value())
              .timestamp(Instant.ofEpochMilli(event.timestampMs()))
              .partition(scenario.cluster().partitionOf(event)),
          write.atMs());
    }
    scenario.applications().forEach(this::deploy);
  }

  private void deploy(int application) {
    deployment.add(
        "app" + application,
        scenario.cluster().instances(),
        scenario.chain().outagesOf(application),
        (app, service) -> new Wiring(scenario, app, service).describe(application));
    if (scenario.chain().committingSlowly().contains(application)) {
      deployment.delayTransactions("app" + application, Chain.SLOW_COMMIT_MS);
    }
    if (scenario.chain().denied().contains(application)) {
      scenario.applications().stream()
          .filter(other -> other != application)
          .forEach(other -> deployment.forbid("app" + application, "app" + other + ".streams"));
    }
  }

  private void create(String topic, int partitions, String cleanupPolicy) {
    topics.add(topic);
    deployment.create(topic, partitions, cleanupPolicy);
  }

  private Optional<Mismatch> run() {
    Random random = new Random(scenario.cluster().seed());
    long inputEndMs = scenario.inputEndMs();
    List<Long> changesMs = scenario.chain().changesMs();
    long lastChangeMs = changesMs.stream().reduce(inputEndMs, Math::max);
    // The last faults strike while partitions become quiet, if the run lasts that long.
    long lastFaultsMs = lastChangeMs + random.nextInt(60_000, 200_000);
    do {
      pass(deployment.timestampMs() == Deployment.START_MS || random.nextInt(5) == 0);
    } while (deployment.timestampMs() <= inputEndMs);
    for (long changeMs : changesMs) {
      if (changeMs > deployment.timestampMs()) {
        passUntil(changeMs);
        deployment.clean();
        pass(random.nextBoolean());
        lastActivityMs = deployment.timestampMs();
      }
    }
    Optional<Mismatch> mismatch = Oracle.firstMismatch(scenario, committed);
    while (deployment.timestampMs() - lastActivityMs < patienceMs(mismatch)) {
      int before = committed.size();
      long untilFaultsMs = lastFaultsMs - deployment.timestampMs();
      pass(untilFaultsMs >= 0 && untilFaultsMs < ROUND_MS);
      if (committed.size() > before) {
        mismatch = Oracle.firstMismatch(scenario, committed);
      }
      if (mismatch.isPresent()
          && deployment.timestampMs() - lastActivityMs >= PATIENCE_MS
          && ending.completeUpTo(mismatch.get().step.application())) {
        lastActivityMs = deployment.timestampMs();
      }
    }
    return mismatch.or(
        () -> {
          deployment.close();
          return Oracle.firstMismatch(scenario, committed)
              .filter(found -> found.isFinal)
              .or(() -> ending.firstMistimed(committed));
        });
  }

  private void pass(boolean wantsFaults) {
    if (wantsFaults && scenario.cluster().hasFaults()) {
      deployment.runWithFaults(FAULTS_MS);
      lastActivityMs = deployment.timestampMs();
    } else {
      deployment.run(ROUND_MS);
    }
    ending.completeFirstApplications();
  }

  /** The rounds grow, because there may be weeks to pass. */
  private void passUntil(long endMs) {
    long beginMs = deployment.timestampMs();
    for (long nowMs = beginMs; nowMs < endMs; nowMs = deployment.timestampMs()) {
      deployment.run(Math.min(endMs - nowMs, Math.max(ROUND_MS, (nowMs - beginMs) / 10)));
      ending.completeFirstApplications();
    }
  }

  /** How long nothing must have happened before this verdict stands. */
  private long patienceMs(Optional<Mismatch> verdict) {
    long timedMs = TIMED_PATIENCE_MS * scenario.applications().size();
    long untimedMs = PATIENCE_MS + scenario.chain().slow().stream().mapToLong(this::sampleMs).sum();
    return verdict
        .map(found -> found.isFinal ? 0 : found.step.waitsForTime() ? timedMs : untimedMs)
        .orElse(scenario.cluster().hasFaults() ? FAULTS_MS : ROUND_MS);
  }

  /** A task reads a sample of its input's keys before it processes the first record. */
  private long sampleMs(Chain.SlowPartition slow) {
    return slow.msPerRecord()
        * stored.stream()
            .filter(it -> it.topic().equals(slow.topic()) && it.partition() == slow.partition())
            .count();
  }

  private void onCommitted(StoredRecord record) {
    if (topics.contains(record.topic())) {
      if (record.headers().size() > 1) {
        throw new Violation("an output record has at most one header", record.toString());
      }
      lastActivityMs = deployment.timestampMs();
      int index = indexOf(record);
      stored.add(index, record);
      committed.add(
          index,
          new Write(
              new Event(
                  record.topic(), text(record.key()), text(record.value()), record.timestampMs()),
              lastActivityMs));
    }
  }

  /** Transactions that share a partition of a link can commit in another order than they write. */
  private int indexOf(StoredRecord record) {
    int index = stored.size();
    if (links.contains(record.topic())) {
      for (int i = stored.size() - 1; i >= 0; i--) {
        StoredRecord other = stored.get(i);
        if (other.topic().equals(record.topic()) && other.partition() == record.partition()) {
          if (other.offset() < record.offset()) {
            break;
          }
          index = i;
        }
      }
    }
    return index;
  }

  private static String text(byte[] bytes) {
    return bytes == null ? null : Codec.string().decode(bytes);
  }
}
