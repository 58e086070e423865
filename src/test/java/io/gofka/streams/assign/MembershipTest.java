package io.gofka.streams.assign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.Member.Assigned;
import io.gofka.streams.access.Member.Joined;
import io.gofka.streams.assign.SimulatedGroup.Instance;
import io.gofka.streams.topology.Layout;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MembershipTest {
  private final SimulatedGroup group = new SimulatedGroup(Map.of("a", 4, "b", 4));
  private final Layout version = group.version("a:sums");

  @Test
  void staticMemberThatComesBackKeepsItsTasksWithoutARound() {
    Instance before = group.start(version);
    group.settle();
    assertEquals(before.tasks, new Membership(1, 0, 99).read(version, before.assigned));
  }

  @Test
  void staticMemberThatComesBackAsAnotherVersionOrWithOtherSettingsJoinsAgain() {
    Instance before = group.start(version);
    group.settle();
    for (TaskAssignment tasks :
        List.of(
            new Membership(1, 0, 99).read(group.version("a:counts"), before.assigned),
            new Membership(2, 0, 99).read(version, before.assigned),
            new Membership(1, 1, 99).read(version, before.assigned))) {
      assertTrue(tasks.mustJoinAgain());
      assertEquals(Set.of(), tasks.active());
    }
  }

  @Test
  void staticMemberThatDiedBetweenTwoRoundsBeginsTheSecond() {
    Instance before = group.start(version);
    group.round();
    group.start(version);
    group.round();
    assertTrue(new Membership(1, 0, 99).read(version, before.assigned).mustJoinAgain());
  }

  @Test
  void partitionsThatTheLayoutLacksAreNoticed() {
    Layout small = group.version("a");
    Membership member = new Membership(1, 0, 0);
    group.partitions.put("a", 5);
    Assigned assigned = assignAlone(member.userData(small, Map.of(), Set.of()));
    assertTrue(member.read(small, assigned).hasNewPartitions());

    TaskAssignment again = member.read(group.version("a"), assigned);
    assertFalse(again.hasNewPartitions() || again.mustJoinAgain());
    assertEquals(5, again.active().size());
  }

  @Test
  void taskOfWhichTheLeaderKnewOnlySomeInputsDoesNotRun() {
    Layout merged = group.version("a+b");
    Membership member = new Membership(1, 0, 0);
    group.partitions.put("b", 3);
    TaskAssignment tasks =
        member.read(merged, assignAlone(member.userData(merged, Map.of(), Set.of())));
    assertEquals(3, tasks.active().size());
    assertTrue(tasks.mustJoinAgain());
  }

  @Test
  void formatStaysAsItIs() {
    var told =
        new Membership(2, 1, 7)
            .userData(version, Map.of(new TopicPartition("app.sums.changelog", 3), 9L), Set.of());
    Arrays.fill(told, 2, 10, (byte) 0); // The version.
    assertEquals(
        """
        0001 0000000000000000 0000000000000007 00000002 00000001
        00000000
        00000001 0000 00000003 0000000000000009 00
        00000000
        01 00000001 00000001 0001 61 00000001 0012 6170702e73756d732e6368616e67656c6f67 00000004
        00000001 00000000"""
            .replaceAll("\\s", ""),
        HexFormat.of().formatHex(told));
    assertTrue(HexFormat.of().formatHex(assignAlone(told).userData()).endsWith("0201"));
  }

  @Test
  void fieldsThatALaterReleaseAddsAreIgnored() {
    Membership member = new Membership(1, 0, 0);
    byte[] told = member.userData(version, Map.of(), Set.of());
    Assigned assigned = assignAlone(Arrays.copyOf(told, told.length + 9));
    byte[] longer = Arrays.copyOf(assigned.userData(), assigned.userData().length + 9);
    assertEquals(
        4, member.read(version, new Assigned(assigned.partitions(), longer)).active().size());
  }

  @Test
  void memberThatIsNotUnderstoodGetsNothingButTheReason() {
    for (byte[] told : Arrays.asList(null, new byte[] {0, 2}, new byte[UserData.MAX_BYTES + 1])) {
      Assigned assigned = assignAlone(told);
      assertEquals(Set.of(), assigned.partitions());
      var refused =
          assertThrows(
              GofkaException.Refused.class, () -> new Membership(1, 0, 0).read(version, assigned));
      assertTrue(refused.getMessage().contains("The subscription has"), refused.getMessage());
    }
  }

  @Test
  void damagedSubscriptionNeverFailsTheLeader() {
    Layout both = group.version("a:sums", "b");
    group.start(both, 2, 1);
    group.start(both, 3, 1);
    group.settle();
    List<Joined> members = group.joined();
    Joined second = members.get(1);
    Random random = new Random(1);
    for (int i = 0; i < 5000; i++) {
      byte[] told = Arrays.copyOf(second.userData(), second.userData().length - i % 2 * i % 50);
      told[random.nextInt(told.length)] = (byte) random.nextInt();
      var damaged = new Joined(second.memberId(), Set.of(), second.owned(), 1, told);
      assertEquals(2, Assignor.assign(List.of(members.get(0), damaged), group.partitions).size());
    }
  }

  private Assigned assignAlone(byte[] told) {
    return Assignor.assign(List.of(new Joined("m", Set.of(), Set.of(), -1, told)), group.partitions)
        .get("m");
  }
}
