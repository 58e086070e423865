package io.gofka.streams.oracle;

import io.gofka.streams.differential.Event;
import io.gofka.streams.simulation.Deployment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A program with its input and its cluster.
 *
 * @param writes in the order in which they happen
 * @param omitsCodecs the program calls {@code withCodec} only where an operator demands it
 */
record Scenario(
    List<Step> steps, List<Write> writes, Timing timing, Cluster cluster, boolean omitsCodecs) {
  Scenario(List<Step> steps, List<Write> writes, Timing timing, Cluster cluster) {
    this(steps, writes, timing, cluster, false);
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
   */
  record Cluster(long seed, int partitions, Set<String> misfits, int instances, boolean hasFaults) {
    int partitionsOf(String topic) {
      return misfits.contains(topic) ? partitions + 1 : partitions;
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
        omitsCodecs);
  }

  Scenario withWrites(List<Write> changed) {
    return new Scenario(steps, changed, timing, cluster, omitsCodecs);
  }

  Scenario on(Cluster changed) {
    return new Scenario(steps, writes, timing, changed, omitsCodecs);
  }

  Scenario withoutCodecs() {
    return new Scenario(steps, writes, timing, cluster, true);
  }

  @Override
  public String toString() {
    StringBuilder text =
        new StringBuilder(cluster + "\n" + timing + (omitsCodecs ? ", without codecs\n" : "\n"));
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
