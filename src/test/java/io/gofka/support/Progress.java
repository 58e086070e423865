package io.gofka.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Prints how far a Maven run is, and which file has the output of a failed test. The JVMs of a run
 * share a journal beside the reports, with a line for each finished class.
 */
public final class Progress implements TestExecutionListener {
  private static final long INTERVAL_MS = 15_000;

  /**
   * A line of the journal, which {@code .ci/times} reads too. The processor time is that of the
   * test's JVM, without its children.
   */
  private record Finished(
      long atMs, long durationMs, long processorMs, int passed, int failed, String name) {
    static Finished parse(String line) {
      String[] fields = line.split(" ");
      return new Finished(
          Long.parseLong(fields[0]),
          Long.parseLong(fields[1]),
          Long.parseLong(fields[2]),
          Integer.parseInt(fields[3]),
          Integer.parseInt(fields[4]),
          fields[5]);
    }

    String line() {
      return String.format(
          Locale.ROOT, "%d %d %d %d %d %s\n", atMs, durationMs, processorMs, passed, failed, name);
    }
  }

  private final Optional<Path> journal;
  private final PrintStream console;
  private final LongSupplier clockMs;
  private String testClass = "";
  private long startedMs;
  private long processorMsBefore;
  private int passed;
  private int failed;

  /**
   * Writes to the process's own standard error, because Maven sends {@link System#err} to a file.
   */
  public Progress() {
    this(
        journalOfMaven(),
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8),
        System::currentTimeMillis);
  }

  Progress(Optional<Path> journal, PrintStream console, LongSupplier clockMs) {
    this.journal = journal;
    this.console = console;
    this.clockMs = clockMs;
  }

  private static Optional<Path> journalOfMaven() {
    String started = System.getProperty("gofka.started", "").replaceAll("\\D", "");
    return Optional.ofNullable(System.getProperty("gofka.reports"))
        .map(reports -> Path.of(reports, "progress-" + started + ".txt"));
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    topLevelClass(test)
        .ifPresent(
            name -> {
              testClass = name;
              startedMs = clockMs.getAsLong();
              processorMsBefore = processorMs();
              passed = 0;
              failed = 0;
            });
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (journal.isEmpty()) {
      return;
    }
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      failed++;
      // Maven makes the file at a class's first output.
      System.out.println("FAILED: " + test.getDisplayName());
      console.println("FAILED: " + testClass + ", " + test.getDisplayName());
      console.println("  Its log: " + journal.get().resolveSibling(testClass + "-output.txt"));
    } else if (result.getStatus() == TestExecutionResult.Status.SUCCESSFUL && test.isTest()) {
      passed++;
    }
    if (topLevelClass(test).isPresent()) {
      long nowMs = clockMs.getAsLong();
      long processorMs = processorMs() - processorMsBefore;
      var finished = new Finished(nowMs, nowMs - startedMs, processorMs, passed, failed, testClass);
      print(append(finished, journal.get()));
    }
  }

  /** Returns all finished classes of the run. */
  private static List<Finished> append(Finished finished, Path journal) {
    try {
      Files.createDirectories(journal.getParent());
      try (var file = new RandomAccessFile(journal.toFile(), "rw")) {
        file.getChannel().lock(); // Until the file is closed.
        byte[] earlier = new byte[(int) file.length()];
        file.readFully(earlier);
        file.write(finished.line().getBytes(UTF_8));
        return (new String(earlier, UTF_8) + finished.line()).lines().map(Finished::parse).toList();
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void print(List<Finished> all) {
    Finished last = all.get(all.size() - 1);
    if (all.size() > 1
        && all.get(all.size() - 2).atMs() / INTERVAL_MS >= last.atMs() / INTERVAL_MS) {
      return;
    }
    console.println(
        String.format(
            Locale.ROOT,
            "%5d passed, %d failed, up to %s",
            all.stream().mapToInt(Finished::passed).sum(),
            all.stream().mapToInt(Finished::failed).sum(),
            last.name()));
  }

  private static Optional<String> topLevelClass(TestIdentifier test) {
    boolean belowEngine = test.getUniqueIdObject().getSegments().size() == 2;
    return belowEngine && test.getSource().orElse(null) instanceof ClassSource source
        ? Optional.of(source.getClassName())
        : Optional.empty();
  }

  private static long processorMs() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
  }
}
