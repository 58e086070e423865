package io.gofka.simulation;

import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.mirror.plan.GroupView.Offset;
import io.gofka.simulation.MirrorWorkload.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One seed of a {@link MirrorWorkload}: first among faults, then healed. Then the copy has to catch
 * up, the promotion has to end, and every producer has to write.
 */
public final class MirrorSimulation {
  /** For anything to happen in a healed cluster. */
  private static final long PATIENCE_MICROS = 60 * World.SECONDS;

  private final World world;
  private final Cluster cluster;
  private final MirrorWorkload workload;

  /** What became of a seed. */
  record Result(
      long seed, long hash, Set<Situation> situations, Optional<Violation> violation, String trace)
      implements SeedResult {}

  private MirrorSimulation(long seed, boolean tracing) {
    this.world = new World(seed, tracing, 2_000_000);
    this.cluster =
        new Cluster(
            world,
            FaultMix.ofReplication(new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 53)),
            MirrorWorkload::new);
    this.workload = (MirrorWorkload) cluster.workload();
  }

  static Result run(long seed, boolean tracing) {
    MirrorSimulation simulation = new MirrorSimulation(seed, tracing);
    Optional<Violation> violation = Optional.empty();
    try {
      simulation.run();
    } catch (Violation found) {
      violation = Optional.of(found);
    } catch (RuntimeException thrown) {
      violation = Optional.of(new Violation("simulation doesn't throw", thrown.toString(), thrown));
    }
    return new Result(
        seed,
        simulation.world.hash(),
        simulation.workload.situations().keySet(),
        violation,
        simulation.world.lastTrace());
  }

  private void run() {
    Nemesis nemesis = new Nemesis(cluster);
    Liveness liveness = new Liveness(cluster);
    cluster.nodes().forEach(SimulatedNode::start);
    workload.start();
    nemesis.start();
    world.runUntil(cluster.mix().faultPhaseMicros());
    world.trace("=== heal");
    nemesis.stop();
    liveness.healAll();
    if (workload.operator().waitsForTheCopy()) {
      workload.source().becomeQuiet();
      await("the copy catches up, or stops", () -> missing(this::missingCopy));
      workload.operator().beginPlannedPromotion();
    }
    await(
        "a promotion ends",
        () -> missing(topic -> Optional.of(topic.toString()).filter(any -> topic.isReadOnly())));
    for (MirrorProducer producer : workload.producers()) {
      int before = producer.acknowledged();
      await(
          "producers write after the promotion",
          () -> Optional.of(producer.toString()).filter(any -> producer.acknowledged() == before));
    }
    workload.dataClients().stop();
    liveness.requireConvergence("after the promotion");
    for (MirroredTopicImage topic : workload.mirrored()) {
      workload.invariants().requirePromoted(topic);
      // After a power failure, the source may have deleted or compacted what the copy has lost.
      if (workload.operator().isPlanned(topic.topicId())
          && !workload.invariants().hasFallen(topic)) {
        workload.count(Situation.PLANNED_AND_COMPARED);
        workload
            .invariants()
            .difference(topic)
            .or(() -> differentOffset(topic))
            .ifPresent(
                what -> {
                  throw new Violation("a planned promotion loses nothing", what);
                });
      }
    }
  }

  private Optional<String> missing(Function<MirroredTopicImage, Optional<String>> ofTopic) {
    List<MirroredTopicImage> topics = workload.mirrored();
    return topics.size() < 2
        ? Optional.of("a topic is missing")
        : topics.stream().flatMap(topic -> ofTopic.apply(topic).stream()).findFirst();
  }

  /** The operator deletes a stopped topic, so it is copied again. */
  private Optional<String> missingCopy(MirroredTopicImage topic) {
    if (topic.state() != State.COPYING
        || topic.unsure()
        || !workload.invariants().hasReachedTheSource(topic)) {
      return Optional.of(topic.toString());
    }
    // What the source's cleaner has removed can't be copied a second time.
    return workload.invariants().hasFallen(topic)
        ? Optional.empty()
        : workload.invariants().difference(topic);
  }

  private Optional<String> differentOffset(MirroredTopicImage topic) {
    if (workload.invariants().hasSourceLostAny(topic)) {
      return Optional.empty(); // Its offsets may be beyond its own end.
    }
    ClusterImage image = workload.agreed().image();
    List<Map<TopicPartition, Offset>> answers = new ArrayList<>();
    await(
        "the coordinator answers",
        () -> {
          workload.groupOffsets(workload.dataClients().machine(), image).onSuccess(answers::add);
          return Optional.of("no offsets").filter(any -> answers.isEmpty());
        });
    String name = image.topic(topic.topicId()).orElseThrow().name();
    Map<TopicPartition, Offset> there = workload.source().offsets();
    return there.keySet().stream()
        .filter(at -> at.topic().equals(name) && !there.get(at).equals(answers.get(0).get(at)))
        .findAny()
        .map(at -> "%s has %s, the source %s".formatted(at, answers.get(0).get(at), there.get(at)));
  }

  /** Runs until nothing is missing. */
  private void await(String invariant, Supplier<Optional<String>> missing) {
    long bound = world.nowMicros() + PATIENCE_MICROS;
    for (Optional<String> what = missing.get(); what.isPresent(); what = missing.get()) {
      if (world.nowMicros() > bound) {
        throw new Violation(invariant, what.get());
      }
      world.runUntil(world.nowMicros() + 100 * World.MILLIS);
    }
  }
}
