package io.gofka.system.process;

import static io.gofka.support.Hang.LIMIT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What a Java process is doing that should have done something else long ago. */
final class ProcessDump {

  private ProcessDump() {}

  /** Its state for the kernel (T is stopped by a signal), and the stacks of its threads. */
  static String of(long pid) {
    return "process " + pid + ", " + state(pid) + "\n" + stacks(pid);
  }

  private static String state(long pid) {
    try {
      return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
          .filter(line -> line.startsWith("State:"))
          .findFirst()
          .orElse("without a state");
    } catch (IOException ended) {
      return "ended";
    }
  }

  private static String stacks(long pid) {
    Path jstack = Path.of(System.getProperty("java.home"), "bin", "jstack");
    try {
      return ForkedProcess.run(List.of(jstack.toString(), Long.toString(pid)), LIMIT).all();
    } catch (AssertionError silent) {
      return "its JVM doesn't tell its stacks: " + silent.getMessage();
    }
  }
}
