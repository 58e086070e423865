package io.gofka.system.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The client in a JVM with a small heap, and with Java's defaults: Netty has neither {@code Unsafe}
 * nor native access. Freeing a direct buffer then interrupts every thread, which the JVM logs as a
 * handshake.
 */
@InLongRuns
class ReadBudgetIT {
  private static final int RECORDS = 200;
  private static final int RECORD_BYTES = 100_000;

  /** A buffer for each read of 64 KiB would make more than 300. */
  private static final int MAX_FREED_BUFFERS = 20;

  @RegisterExtension static final TestNode NODE = new TestNode();

  @TempDir Path folder;

  @Test
  void readingRecordsFreesFewDirectBuffers() throws Exception {
    String lines = ("x".repeat(RECORD_BYTES) + "\n").repeat(RECORDS);
    Path file = Files.writeString(folder.resolve("lines.txt"), lines);
    gofka(List.of(), "topics", "create", "large");
    gofka(List.of(), "produce", "large", file.toString());
    Path log = folder.resolve("handshakes.log");

    String read = gofka(List.of("-Xlog:handshake=info:file=" + log), "consume", "large");

    assertEquals(RECORDS, read.lines().filter(line -> line.length() == RECORD_BYTES).count());
    long freed =
        Files.readAllLines(log).stream().filter(line -> line.contains("CloseScopedMemory")).count();
    assertTrue(freed <= MAX_FREED_BUFFERS, freed + " buffers were freed");
  }

  private static String gofka(List<String> options, String... words) {
    List<String> command = Java.command("128m", options);
    // With -jar, the manifest would grant native access.
    command.addAll(List.of("-cp", GofkaProcess.jar().toString(), "io.gofka.Main"));
    command.addAll(List.of(words));
    command.addAll(List.of("--timeout", "" + Hang.LIMIT.toSeconds(), "-b", NODE.address()));
    ForkedProcess.Result result = ForkedProcess.run(command, Hang.LIMIT);
    assertEquals(0, result.exitCode(), result.err());
    return result.out();
  }
}
