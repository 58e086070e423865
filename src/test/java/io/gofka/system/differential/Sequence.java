package io.gofka.system.differential;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The steps of a seed. A step has a seed of its own, so it stays the same when others are removed.
 */
record Sequence(Family family, long seed, List<Step> steps) {
  private static final int STEPS = 60;

  record Step(long seed, String user) {}

  /** In a third of the sequences, a user with missing rights takes half of the steps. */
  static Sequence of(Family family, long seed) {
    var random = new SplittableRandom(seed);
    boolean hasLimitedUser = seed % 3 == 2;
    return new Sequence(
        family,
        seed,
        Stream.generate(
                () ->
                    new Step(
                        random.nextLong(),
                        hasLimitedUser && random.nextBoolean()
                            ? Rights.USER
                            : ComparedCluster.ADMIN))
            .limit(STEPS)
            .toList());
  }

  /** Many rights imply the right to describe, so some refusals need a user without any ACL. */
  boolean grantsRights() {
    return seed % 15 != 5;
  }

  Sequence with(List<Step> otherSteps) {
    return new Sequence(family, seed, List.copyOf(otherSteps));
  }

  @Override
  public String toString() {
    return "-Dgofka.diff.families=" + family.name() + " -Dgofka.sim.seed=" + seed;
  }
}
