package io.gofka.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.support.Hang;
import io.gofka.system.process.ForkedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Pastes a command into {@code sh}, where {@code gofka} only records its arguments. */
public final class PosixShell {
  private PosixShell() {}

  /**
   * Empty if the shell refuses the command.
   *
   * @param folder in which the shell runs
   */
  public static List<String> argumentsOf(String command, Path folder) throws IOException {
    Path words = Files.createTempFile(folder, "words", "");
    Path script = Files.createTempFile(folder, "pasted", ".sh");
    Files.writeString(
        script,
        """
        cd '%s'
        gofka() { printf '%%s\\0' "$@" >> '%s'; }
        %s
        """
            .formatted(folder, words, command));
    ForkedProcess.run(List.of("sh", script.toString()), Hang.LIMIT);
    List<String> all = List.of(new String(Files.readAllBytes(words), UTF_8).split("\0", -1));
    return all.subList(0, all.size() - 1);
  }
}
