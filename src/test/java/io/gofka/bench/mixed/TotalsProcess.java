package io.gofka.bench.mixed;

import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.TestFolders;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The process of {@link TotalsApplication}. Its state folder outlasts a kill. */
public final class TotalsProcess implements AutoCloseable {
  private final Path folder = TestFolders.create("totals");
  private final Path log = Path.of(folder + ".log");
  private final List<String> command;
  private ForkedProcess process;

  TotalsProcess(String bootstrap, Path clientProperties) {
    command =
        Java.command(
            "128m",
            List.of(
                "-Xms128m",
                "-XX:+AlwaysPreTouch",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.io.tmpdir=" + folder, // A kill leaves RocksDB's native library there.
                "-cp",
                GofkaProcess.jar() + File.pathSeparator + Java.testClassPath(),
                TotalsApplication.class.getName(),
                bootstrap,
                clientProperties.toString(),
                folder.resolve("state").toString()));
  }

  synchronized void start() {
    process = ForkedProcess.logging(command, Map.of(), log);
  }

  public synchronized void killAndStart() {
    requireRunning();
    process.kill();
    start();
  }

  public synchronized long pid() {
    return process.pid();
  }

  synchronized void requireRunning() {
    if (!process.isAlive()) {
      throw new AssertionError("the Streams application has stopped; see " + log);
    }
  }

  @Override
  public synchronized void close() throws IOException {
    if (process != null) {
      process.close();
    }
    TestFolders.delete(folder);
    if (process != null && Files.readString(log).contains(" ERROR ")) {
      throw new AssertionError("the Streams application has logged an error; see " + log);
    }
  }
}
