package io.gofka.system;

import static io.gofka.support.Hang.LIMIT;
import static java.util.stream.Collectors.joining;

import io.gofka.system.process.ClassArchive;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A user's shell, which has loaded the function {@code gofka} as the documentation says. Its
 * commands ask the cluster of the test, and its folder belongs to it alone.
 */
public final class Shell {

  /** Several JVMs run at the same time, because commands are joined by pipes. */
  private static final String HEAP = "200m";

  private final Path folder = TestFolders.create("shell");
  private final Map<String, String> environment;
  private final String bootstrap;

  public Shell(String bootstrap) {
    this.bootstrap = bootstrap;

    var loaded =
        ForkedProcess.run(GofkaProcess.shortLived(HEAP, List.of(), "completion", "bash"), LIMIT);
    if (loaded.exitCode() != 0) {
      throw new AssertionError(loaded.all());
    }
    String archive =
        ClassArchive.commandOptions().stream().map("'%s'"::formatted).collect(joining(" "));
    try {
      Files.writeString(folder.resolve("completion.bash"), loaded.out());
      Files.writeString(
          folder.resolve("start.bash"),
          """
          cd '%s'
          PATH= source completion.bash # Not a gofka that the machine has.
          java() { command java -Xmx%s -XX:TieredStopAtLevel=1 %s "$@"; }
          eval "loaded_$(declare -f gofka)"
          gofka() { loaded_gofka "$@" --bootstrap '%s'; }
          set -o pipefail
          """
              .formatted(folder, HEAP, archive, bootstrap));
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
    environment =
        Map.of(
            "XDG_CACHE_HOME",
            "/dev/null", // No shell makes an archive of its own.
            "PATH",
            Path.of(System.getProperty("java.home"), "bin") + ":" + System.getenv("PATH"));
  }

  public Path folder() {
    return folder;
  }

  /** Starts a command without a shell around it, so that it gets the signals itself. */
  public ForkedProcess startAlone(String... words) {
    var command = new ArrayList<>(GofkaProcess.shortLived(HEAP, List.of(), words));
    command.addAll(List.of("--bootstrap", bootstrap));
    return ForkedProcess.start(command);
  }

  /** Starts a script, whose standard input is empty. */
  public ForkedProcess start(String script) {
    String start = "source '" + folder.resolve("start.bash") + "'\n";
    return ForkedProcess.start(List.of("bash", "-c", start + script), environment, null);
  }

  /** Runs a script to its end, whatever that is. */
  public ForkedProcess.Result run(String script) {
    try (var bash = start(script)) {
      return bash.await(LIMIT);
    }
  }

  /** Runs a script that has to succeed, and tells what it has printed. */
  public String out(String script) {
    var result = run(script);
    if (result.exitCode() != 0) {
      throw new AssertionError(script + " ended with " + result.exitCode() + ":\n" + result.all());
    }
    return result.out();
  }
}
