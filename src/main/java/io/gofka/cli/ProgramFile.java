package io.gofka.cli;

import io.gofka.common.ShellCommand;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Where this program is, and how the user has called it. */
public final class ProgramFile {
  private ProgramFile() {}

  /** The Java that runs it. */
  public static Path java() {
    return Path.of(System.getProperty("java.home"), "bin", "java");
  }

  /** The script that has started it, as it was called: a path, or a name on the PATH. */
  public static Optional<String> script() {
    return Optional.ofNullable(System.getProperty("gofka.command"));
  }

  /** What the user types before a command to call it again. */
  public static ShellCommand command() {
    return script().isEmpty() && Files.isRegularFile(path())
        ? ShellCommand.of("java -jar %s", path())
        : ShellCommand.of("%s", script().orElse("gofka"));
  }

  /** A whole call in quotes, for a message; see {@link ShellCommand#of}. */
  public static String call(String template, Object... values) {
    return command().followedBy(template, values).inQuotes();
  }

  /** Its jar, or a folder of classes when it doesn't run from a jar. */
  public static Path path() {
    try {
      return Path.of(ProgramFile.class.getProtectionDomain().getCodeSource().getLocation().toURI())
          .toAbsolutePath();
    } catch (URISyntaxException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
