package io.gofka.system.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code gofka doctor} from the jar, with nodes from the jar. */
@InLongRuns
class DoctorIT {
  @TempDir Path folder;

  private static ForkedProcess.Result doctor(String address, String... options) {
    String[] words =
        Stream.concat(Stream.of("doctor", "-b", address, "--timeout", "600"), Stream.of(options))
            .toArray(String[]::new);
    return ForkedProcess.run(GofkaProcess.shortLived("128m", List.of(), words), Hang.LIMIT);
  }

  private static void assertSays(ForkedProcess.Result result, String... parts) {
    for (String part : parts) {
      assertTrue(result.out().replaceAll(" +", " ").contains(part), part + "\n" + result.all());
    }
    assertEquals("", result.err());
  }

  @Test
  void doctorExplainsAClosedPortAndWritesABundle() throws Exception {
    ForkedProcess.Result closed = doctor("127.0.0.1:" + Ports.free());
    assertSays(closed, "FAILURE Port Nothing listens");
    assertEquals(1, closed.exitCode());

    try (Cluster cluster = Cluster.separate(1, 1, BrokerSettings.ofCluster("doctor", "128m"))) {
      cluster.start();
      assertSays(doctor(cluster.bootstrap(), "--tls"), "FAILURE TLS The client uses TLS");

      Path bundle = folder.resolve("report.zip");
      ForkedProcess.Result checked =
          doctor(cluster.bootstrap(), "--strict", "--bundle", bundle.toString());
      assertSays(
          checked,
          "ok Advertised addresses",
          "WARNING Nodes The quorum has 1 voter",
          "ok Versions All nodes run release 0.",
          "ok Access The nodes listen only at loopback addresses");
      assertEquals(3, checked.exitCode());
      try (ZipFile zip = new ZipFile(bundle.toFile())) {
        List<String> names = zip.stream().map(ZipEntry::getName).toList();
        assertTrue(names.contains("gofka-doctor/nodes/1/threads.txt"), names.toString());
        assertTrue(names.contains("gofka-doctor/nodes/101/metrics.txt"), names.toString());
        assertFalse(names.contains("gofka-doctor/missing.txt"), names.toString());
      }
    }
  }
}
