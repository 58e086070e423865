package io.gofka.system.streams;

import static io.gofka.bench.streams.Workload.LAST_VALUE;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.bench.streams.Auctions;
import io.gofka.bench.streams.Event;
import io.gofka.bench.streams.Results;
import io.gofka.bench.streams.Testbed;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.ProcessStats;
import io.gofka.system.process.SmallDisk;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An instance of Gofka Streams whose state is larger than its memory, or than its disk. */
@InLongRuns
class LargeStateIT {
  private static final long MAX_RESIDENT_BYTES = 700_000_000;

  @RegisterExtension
  static final BrokerFixture BROKER =
      new BrokerFixture(
          BrokerSettings.plain("large-state", "512m")
              .with("group.initial.rebalance.delay.ms", "0"));

  private static ForkedProcess start(Testbed testbed, String name) {
    return testbed.start("gofka", LAST_VALUE, "rocksdb", "256m", name + "-in", name);
  }

  @Test
  void twoGigabytesAreWrittenAndRestoredInLittleMemory() throws Exception {
    try (var testbed = new Testbed(BROKER.broker())) {
      // As the guide advises. With an arena for each thread, scheduling decides what glibc keeps.
      testbed.setVariable("MALLOC_ARENA_MAX", "2");
      Path folder = testbed.folder().resolve("large");
      Results.Sum expected = testbed.fill(LAST_VALUE, 2_200_000, "large-in");
      testbed.createTopics("large");
      try (var output = testbed.read("large")) {
        try (ForkedProcess instance = start(testbed, "large")) {
          output.until(expected, LAST_VALUE.results(), instance);
          assertLargeAndInLittleMemory(folder, instance);
        }

        TestFolders.delete(folder);
        Results answers = LAST_VALUE.results();
        for (long key : Auctions.otherKeys()) {
          testbed.send("large-in", key, new Event(key, 0, 0, ""), System.currentTimeMillis());
          answers.add(key, new byte[Long.BYTES]);
        }
        try (ForkedProcess instance = start(testbed, "large")) {
          output.until(answers.sum(), LAST_VALUE.results(), instance);
          assertLargeAndInLittleMemory(folder, instance);
        }
      }
    }
  }

  private static void assertLargeAndInLittleMemory(Path folder, ForkedProcess instance)
      throws IOException {
    long residentBytes = ProcessStats.peakResidentBytes(instance.pid());
    long diskBytes;
    try (Stream<Path> files = Files.list(folder.resolve("rocksdb"))) {
      diskBytes = files.mapToLong(file -> file.toFile().length()).sum();
    }
    String figures = diskBytes + " bytes on disk, at most " + residentBytes + " resident";
    System.err.println(figures);
    assertTrue(diskBytes > 2_000_000_000 && residentBytes < MAX_RESIDENT_BYTES, figures);
  }

  @Test
  void fullFolderStopsTheInstanceWithTheReasonAndLosesNothing() throws Exception {
    try (var testbed = new Testbed(BROKER.broker());
        var disk = SmallDisk.mount(testbed.folder().resolve("full"), 4 << 20)) {
      Results.Sum expected = testbed.fill(LAST_VALUE, 110_000, "full-in");
      testbed.createTopics("full");
      try (ForkedProcess instance = start(testbed, "full")) {
        ForkedProcess.Result stopped = instance.await(LIMIT);
        assertEquals(1, stopped.exitCode());
        assertTrue(
            stopped.err().contains("The disk of the state folder " + disk.root() + " is full"),
            stopped.err());
      }

      disk.resize(400 << 20);
      try (ForkedProcess instance = start(testbed, "full");
          var output = testbed.read("full")) {
        output.until(expected, LAST_VALUE.results(), instance);
      }
    }
  }
}
