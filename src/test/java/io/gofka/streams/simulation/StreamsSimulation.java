package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static io.gofka.simulation.World.SECONDS;

import io.gofka.simulation.Violation;
import io.gofka.simulation.World;
import java.time.Duration;

/** The runs of the simulation. Each throws a {@link Violation} when an invariant is broken. */
public final class StreamsSimulation {
  private static final long HALF_MICROS = 25 * SECONDS;
  private static final long NIGHT_MICROS =
      (SimulatedCluster.DEFAULT_DELETE_RETENTION_MS + Duration.ofHours(1).toMillis()) * MILLIS;

  private StreamsSimulation() {}

  /**
   * Two halves with faults; between them, in some seeds, a day without any instance or an upgrade.
   *
   * @return a hash of all that has happened
   */
  public static long withFaults(long seed) {
    Run run = new Run(seed, 1 + (int) Math.floorMod(seed + 1, 3L));
    World world = run.world;
    Nemesis nemesis = new Nemesis(run.cluster, run.instances, run::start, run::query);
    int standbys = (int) world.between(0, 2);
    boolean isStatic = world.chance(0.4);
    for (long left = world.between(2, 4); left > 0; left--) {
      Machine machine =
          run.instances.add(standbys, isStatic, (int) world.between(1, 3), world.chance(0.8));
      nemesis.delay(machine, world.chance(0.7) ? 0 : world.between(0, 2 * HALF_MICROS));
    }
    run.inputs.planLarge(world.chance(0.2) ? 0.4 : 0);
    long firstInputMicros = world.chance(0.7) ? 0 : 8 * SECONDS;
    if (world.chance(0.4)) {
      run.inputs.planHistory(firstInputMicros, 60);
    }
    long morningMicros = HALF_MICROS + (world.chance(0.25) ? NIGHT_MICROS : 0);
    double pauseRate = world.chance(0.3) ? 0 : 0.03;
    run.inputs.plan(firstInputMicros, HALF_MICROS, pauseRate);
    run.inputs.plan(morningMicros, morningMicros + HALF_MICROS, pauseRate);
    Shop.Version last = world.chance(0.3) ? Shop.Version.SECOND : Shop.Version.FIRST;
    if (last == Shop.Version.SECOND) {
      run.inputs.planGrowth(morningMicros + world.between(0, HALF_MICROS));
    }
    return run.play(
        last,
        () -> {
          run.faults.begin();
          nemesis.rage(HALF_MICROS);
          if (morningMicros > HALF_MICROS) {
            nemesis.night(morningMicros);
          }
          if (last == Shop.Version.SECOND) {
            run.version = last;
            nemesis.upgrade();
          }
          nemesis.rage(morningMicros + HALF_MICROS);
        });
  }

  /**
   * A few records on one instance, to which a second one comes. The instance that has an effect
   * with this number crashes right after it, and starts again.
   *
   * @param crashAt negative for a run without faults
   * @return how many effects there were until the records were processed and the tasks had moved
   */
  static int withCrash(long crashAt, boolean isStatic) {
    Run run = new Run(0, 2);
    Machine first = run.instances.add(0, isStatic, 1, true);
    Machine second = run.instances.add(0, isStatic, 1, true);
    run.inputs.plan(0, 2 * SECONDS, 0);
    int[] effects = {0, 0};
    run.instances.tell(
        (process, what) -> {
          if (effects[0]++ == crashAt) {
            run.instances.of(process).orElseThrow().crash();
          }
        });
    run.play(
        Shop.Version.FIRST,
        () -> {
          run.start(first);
          run.world.runUntil(SECONDS);
          run.start(second);
          run.world.runUntil(8 * SECONDS);
          effects[1] = effects[0];
        });
    return effects[1];
  }
}
