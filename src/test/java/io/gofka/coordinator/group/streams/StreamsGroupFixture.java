package io.gofka.coordinator.group.streams;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static io.gofka.coordinator.group.streams.topology.Topologies.subtopology;
import static io.gofka.coordinator.group.streams.topology.Topologies.topology;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.streams.DescribeStreamsGroups.Described;
import io.gofka.coordinator.group.streams.topology.Topology;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** A coordinator without delays, and an application with one stateful subtopology. */
abstract class StreamsGroupFixture {
  static final Topology TOPOLOGY = topology(subtopology("0", "in").logsTo("store"));

  private static final Map<String, String> NO_DELAYS =
      Map.of(
          "group.initial.rebalance.delay.ms",
          "0",
          "group.streams.initial.rebalance.delay.ms",
          "0",
          "group.streams.assignment.interval.ms",
          "0");

  CoordinatorDriver driver = new CoordinatorDriver(NO_DELAYS);

  void newCoordinator() {
    driver = new CoordinatorDriver(NO_DELAYS);
  }

  void topics(int partitions) {
    driver.topic("in", partitions);
    driver.topic("store", partitions);
  }

  void standbys(int count) {
    driver.configure(Map.of("streams.num.standby.replicas", Integer.toString(count)));
  }

  StreamThread thread(String id) {
    return new StreamThread(driver, id, TOPOLOGY);
  }

  Described described() {
    return driver.answer(
        driver.request((groups, step, id) -> groups.streams().describe(step, id, GROUP)),
        Described.class);
  }

  void settle(StreamThread... threads) {
    for (int round = 0; round < 4; round++) {
      Stream.of(threads).forEach(StreamThread::beatAndObey);
    }
    assertEquals("Stable", described().state());
  }

  static Task active(int partition) {
    return new Task(Task.Role.ACTIVE, "0", partition);
  }

  static Task standby(int partition) {
    return new Task(Task.Role.STANDBY, "0", partition);
  }

  static void assertRefused(ErrorCode error, Executable request) {
    assertEquals(error, assertThrows(ApiException.class, request).errorCode());
  }
}
