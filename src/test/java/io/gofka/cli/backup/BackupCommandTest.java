package io.gofka.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.backup.format.Guarantee;
import io.gofka.backup.format.LeftOut;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.FileStorage;
import io.gofka.cli.CommandLineCalls;
import io.gofka.node.login.TestHttpServer;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What tells an operator that a backup doesn't work. */
class BackupCommandTest {
  private static final String INFO = "\ngofka_backup_info{location=";
  private static final String COMPLETE = "\ngofka_backup_complete_timestamp_seconds{";

  @TempDir Path folder;

  private final CommandLineCalls calls = new CommandLineCalls();

  private void failARound(Object metrics) {
    String nobody = "--bootstrap=127.0.0.1:" + Ports.free();
    assertEquals(
        1, calls.run(List.of("backup", "run", folder.toString(), nobody, "--metrics=" + metrics)));
  }

  @Test
  void failingRoundShowsInTheMetricsFileAndKeepsTheLastGoodTime() throws IOException {
    Path file = folder.resolve("backup.prom");
    failARound(file);
    String never = Files.readString(file);
    assertTrue(never.contains(INFO), never);
    assertFalse(never.contains(COMPLETE), never);

    String good = never + COMPLETE + "cluster_id=\"a\"} 5\n";
    Files.writeString(file, good);
    failARound(file);
    assertEquals(good, Files.readString(file));
  }

  /** A Pushgateway replaces all metrics of the job for a PUT, and only those sent for a POST. */
  @Test
  void failingRoundIsPushedWithoutReplacingTheLastGoodTime() throws IOException {
    List<String> requests = new CopyOnWriteArrayList<>();
    var gateway = TestHttpServer.plain();
    gateway.createContext(
        "/metrics/job/backup",
        exchange -> {
          String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          requests.add(exchange.getRequestMethod() + "\n" + body);
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    gateway.start();
    try {
      failARound("http://127.0.0.1:" + gateway.getAddress().getPort() + "/metrics/job/backup");
    } finally {
      gateway.stop(0);
    }
    assertEquals(1, requests.size());
    String request = requests.get(0);
    assertTrue(request.startsWith("POST\n") && request.contains(INFO), request);
    assertFalse(request.contains(COMPLETE), request);
  }

  @Test
  void pointFromTheFutureIsNotYoungEnough() {
    long futureMs = System.currentTimeMillis() + Duration.ofDays(30).toMillis();
    new Backup(new FileStorage(folder))
        .write(
            new PointName(0, futureMs, 1, true),
            new Point(
                "a",
                futureMs,
                1,
                List.of(),
                "",
                Map.of(),
                "",
                List.of(),
                Map.of(),
                new TreeSet<>(),
                Guarantee.none(""),
                new TreeSet<>(),
                LeftOut.NOTHING));

    assertEquals(0, calls.run(List.of("backup", "verify", folder.toString())));
    assertEquals(1, calls.run(List.of("backup", "verify", folder.toString(), "--max-age=1h")));
    assertTrue(calls.out.toString().contains("in the future"), calls.out::toString);
  }
}
