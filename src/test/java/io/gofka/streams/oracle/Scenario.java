package io.gofka.streams.oracle;

import io.gofka.streams.differential.Event;
import io.gofka.streams.simulation.Deployment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A program with its input and its cluster.
 *
 * @param writes in the order in which they happen
 * @param omitsCodecs the program calls {@code withCodec} only where an operator demands it
 */
record Scenario(
    List<Step> steps,
    List<Write> writes,
    Timing timing,
    Cluster cluster,
    boolean omitsCodecs,
    Chain chain) {
  Scenario(List<Step> steps, List<Write> writes, Timing timing, Cluster cluster) {
    this(steps, writes, timing, cluster, false, Chain.PLAIN);
  }

  /**
   * @param atMs by the wall clock
   */
  record Write(Event event, long atMs) {
    boolean isThereAtStart() {
      return atMs <= Deployment.START_MS;
    }

    long delayMs() {
      return Math.max(0, atMs - event.timestampMs());
    }
  }

  /**
   * @param originMs the timestamps begin near this time
   */
  record Timing(long originMs, long graceMs, Optional<Duration> idleAfter) {
    /** Daily windows use a zone in which a day ends among the records. */
    long midnightMs() {
      return originMs + 30_000;
    }
  }

  /**
   * @param seed decides the interleaving and the faults
   * @param misfits the topics that have one more partition than the others
   * @param counts by topic, what replaces {@code partitions}
   */
  record Cluster(
      long seed,
      int partitions,
      Set<String> misfits,
      int instances,
      boolean hasFaults,
      Map<String, Integer> counts) {
    Cluster(long seed, int partitions, Set<String> misfits, int instances, boolean hasFaults) {
      this(seed, partitions, misfits, instances, hasFaults, Map.of());
    }

    Cluster withCounts(Map<String, Integer> changed) {
      return new Cluster(seed, partitions, misfits, instances, hasFaults, changed);
    }

    int partitionsOf(String topic) {
      return counts.getOrDefault(topic, partitions) + (misfits.contains(topic) ? 1 : 0);
    }

    int partitionOf(Event event) {
      return Deployment.partitionOf(event.key(), partitionsOf(event.topic()));
    }
  }

  Step input(Step step, int index) {
    return steps.stream()
        .filter(each -> each.id() == step.inputs().get(index))
        .findFirst()
        .orElseThrow();
  }

  List<Step> inputs(Step step) {
    return IntStream.range(0, step.inputs().size()).mapToObj(index -> input(step, index)).toList();
  }

  List<Integer> writersOf(Step link) {
    return inputs(link).stream().map(Step::application).distinct().toList();
  }

  /** The applications that have a task. */
  List<Integer> applications() {
    return steps.stream()
        .filter(step -> step.kind() != Step.Kind.GLOBAL_TABLE)
        .map(Step::application)
        .distinct()
        .toList();
  }

  long inputEndMs() {
    return writes.stream().mapToLong(Write::atMs).max().orElse(Deployment.START_MS);
  }

  long graceMs(Step source) {
    return switch (source.kind()) {
      case LINK -> source.sizeMs();
      case EXPIRING_TABLE -> 0;
      default -> timing.graceMs();
    };
  }

  /** Leaves out the writes to topics that these steps don't read. */
  Scenario withSteps(List<Step> changed) {
    Set<String> topics = changed.stream().map(Step::name).collect(Collectors.toSet());
    return new Scenario(
        changed,
        writes.stream().filter(write -> topics.contains(write.event().topic())).toList(),
        timing,
        cluster,
        omitsCodecs,
        chain);
  }

  Scenario withWrites(List<Write> changed) {
    return new Scenario(steps, changed, timing, cluster, omitsCodecs, chain);
  }

  Scenario on(Cluster changed) {
    return new Scenario(steps, writes, timing, changed, omitsCodecs, chain);
  }

  Scenario withoutCodecs() {
    return new Scenario(steps, writes, timing, cluster, true, chain);
  }

  Scenario in(Chain changed) {
    return new Scenario(steps, writes, timing, cluster, omitsCodecs, changed);
  }

  @Override
  public String toString() {
    StringBuilder text =
        new StringBuilder(cluster + "\n" + timing + (omitsCodecs ? ", without codecs\n" : "\n"));
    if (!chain.equals(Chain.PLAIN)) {
      text.append(chain).append('\n');
    }
    steps.forEach(step -> text.append("  ").append(step).append('\n'));
    for (Write write : writes) {
      text.append(
          "  %s in partition %s, %s\n"
              .formatted(
                  write.event(),
                  cluster.partitionOf(write.event()),
                  write.isThereAtStart()
                      ? "there at the start"
                      : "written after " + (write.atMs() - Deployment.START_MS) + " ms"));
    }
    return text.toString();
  }
}
