package io.gofka.chaos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.chaos.fault.Fault.Kind;
import io.gofka.chaos.fault.Fault.Way;
import io.gofka.common.NodeFaults;
import io.gofka.common.NodeFaults.LinkFault;
import io.gofka.platform.disk.DiskFaults;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class FaultListTest {
  private static final long NOW = 1_000;

  private final FaultList faults = new FaultList();

  private static Fault fault(String id, Kind kind, long seconds) {
    return link(id, kind, "", Way.BOTH, seconds);
  }

  private static Fault link(String id, Kind kind, String other, Way way, long seconds) {
    return new Fault(
        id,
        kind,
        Optional.of(other).filter(name -> !name.isEmpty()),
        way,
        seconds == 0 ? OptionalLong.empty() : OptionalLong.of(seconds),
        "a test");
  }

  private List<String> ids() {
    return faults.running().stream().map(running -> running.fault().id()).toList();
  }

  @Test
  void aFaultEndsWhenItsTimeIsOver() {
    faults.begin(fault("a", Kind.FENCE_BROKER, 10), NOW, 5);
    assertTrue(faults.node().brokerSilent());
    assertEquals(NOW + 10_000, faults.nextDeadlineMs());

    assertEquals(List.of(), faults.onTick(NOW + 9_999));
    assertEquals(1, faults.onTick(NOW + 10_000).size());
    assertEquals(NodeFaults.NONE, faults.node());
    assertEquals(FaultList.NEVER, faults.nextDeadlineMs());
  }

  @Test
  void aFaultWithoutADurationLastsUntilItIsUndone() {
    faults.begin(fault("a", Kind.FENCE_CONTROLLER, 0), NOW, 5);
    faults.begin(fault("b", Kind.SLOW_DISK, 0), NOW, 5);
    assertEquals(List.of(), faults.onTick(Long.MAX_VALUE - 1));

    assertEquals(1, faults.end(Optional.of("a")).size());
    assertFalse(faults.node().controllerSilent());
    assertEquals(List.of("b"), ids());
    faults.end(Optional.empty());
    assertEquals(List.of(), ids());
    assertEquals(List.of(), faults.end(Optional.of("a")), "Undoing twice is no error.");
  }

  @Test
  void theSameFaultAgainReplacesTheFirst() {
    faults.begin(fault("a", Kind.FULL_DISK, 10), NOW, 5);
    faults.begin(fault("b", Kind.FULL_DISK, 30), NOW + 5_000, 6);
    assertEquals(List.of("b"), ids());
    assertEquals(NOW + 35_000, faults.nextDeadlineMs());
    assertEquals(new DiskFaults.State(0, true, false), faults.disks());
  }

  @Test
  void faultsOfTheSameLinkAddUp() {
    faults.begin(link("a", Kind.CUT_LINK, "n2", Way.IN, 10), NOW, 5);
    faults.begin(link("b", Kind.SLOW_LINK, "n2", Way.OUT, 10), NOW, 5);
    faults.begin(link("c", Kind.SLOW_LINK, "", Way.BOTH, 10), NOW, 5);
    long delay = FaultList.LINK_DELAY_MS;
    assertEquals(
        Map.of(
            "n2",
            new LinkFault(true, false, 0, delay),
            NodeFaults.ALL_NODES,
            new LinkFault(false, false, delay, delay)),
        faults.node().links());
    assertEquals(Optional.of(new LinkFault(true, false, delay, delay)), faults.node().link("n2"));
    assertEquals(Optional.of(new LinkFault(false, false, delay, delay)), faults.node().link("n3"));
  }

  @Test
  void thereIsALimit() {
    for (int i = 0; i < FaultList.MAX_FAULTS; i++) {
      faults.begin(link("" + i, Kind.CUT_LINK, "n" + i, Way.BOTH, 0), NOW, 5);
    }
    assertThrows(
        IllegalArgumentException.class, () -> faults.begin(fault("x", Kind.SLOW_DISK, 0), NOW, 5));
    assertThrows(IllegalArgumentException.class, () -> fault("x", Kind.SLOW_DISK, 86_401));
  }

  @Test
  void hangEndsWhenItsTimeIsOverOrWhenItIsUndone() {
    faults.begin(fault("a", Kind.HANG_DISK, 30), NOW, 5);
    faults.onTick(NOW + 29_999);
    assertTrue(faults.disks().hung());
    faults.onTick(NOW + 30_000);
    assertFalse(faults.disks().hung());

    faults.begin(fault("b", Kind.HANG_DISK, 30), NOW, 5);
    faults.end(Optional.of("b"));
    assertFalse(faults.disks().hung());
  }
}
