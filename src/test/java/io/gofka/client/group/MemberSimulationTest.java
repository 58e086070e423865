package io.gofka.client.group;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Seeds;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The rules of {@link MemberCore} and {@link EpochMemberCore}, against the server's own
 * coordinator.
 */
class MemberSimulationTest {
  private static final Seeds CLASSIC_SEEDS = Seeds.of(1, 100, 8);
  private static final Seeds OTHER_SEEDS = Seeds.of(1, 12, 12).sharedBy(2);

  private int accepted;
  private int refused;

  @ParameterizedTest
  @EnumSource
  void noPartitionHasTwoOwnersWhoCanCommitAndEachGetsOne(GroupWorld.Protocols protocols) {
    Seeds seeds = protocols == GroupWorld.Protocols.CLASSIC ? CLASSIC_SEEDS : OTHER_SEEDS;
    seeds.forEach(
        seed -> {
          GroupWorld world = new GroupWorld(seed, protocols);
          world.run();
          accepted += world.acceptedCommits;
          refused += world.refusedCommits;
        });
    if (seeds.isFullSample()) {
      // A world in which nothing happens keeps every promise.
      assertTrue(accepted > 100, accepted + " accepted commits");
      assertTrue(refused > 0, refused + " refused commits");
    }
  }
}
