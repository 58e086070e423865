package io.gofka.system;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.TestFolders;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The program kcat: librdkafka on the command line. */
public final class Kcat {

  private Kcat() {}

  /** A named pipe, through which a test feeds a running kcat. */
  public static Path createPipe() {
    Path pipe = TestFolders.create("kcat").resolve("lines");
    var made = ForkedProcess.run(List.of("mkfifo", pipe.toString()), LIMIT);
    if (made.exitCode() != 0) {
      throw new IllegalStateException(made.all());
    }
    return pipe;
  }

  public static ForkedProcess start(String bootstrap, Path in, String... args) {
    var command = new ArrayList<>(List.of("kcat", "-b", bootstrap));
    command.addAll(List.of(args));
    return ForkedProcess.start(command, Map.of(), in);
  }

  /** Runs kcat with a file as its standard input, and asks for a good end. */
  public static String run(String bootstrap, Path in, String... args) {
    // -m: the seconds that kcat waits for metadata and coordinators, 5 by default.
    var all = new ArrayList<>(List.of("-m", "" + LIMIT.toSeconds()));
    all.addAll(List.of(args));
    try (var kcat = start(bootstrap, in, all.toArray(String[]::new))) {
      var result = kcat.await(LIMIT);
      if (result.exitCode() != 0) {
        throw new AssertionError(
            "kcat " + List.of(args) + " ended with " + result.exitCode() + ":\n" + result.all());
      }
      return result.out();
    }
  }
}
