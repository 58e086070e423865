package io.gofka.system.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.ForkedProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdUnitTest {
  @TempDir Path folder;

  /** A misspelt key is only a message, with the exit code 0. */
  @Test
  @Needs(Need.SYSTEMD)
  void systemdFindsNoMistakeInTheUnit() throws Exception {
    String text =
        Files.readString(Path.of("conf/gofka.service"))
            .replace("/opt/gofka/bin/gofka", Path.of("gofka").toAbsolutePath().toString());
    Path unit = Files.writeString(folder.resolve("gofka.service"), text);

    var result = ForkedProcess.run(List.of("systemd-analyze", "verify", unit.toString()), LIMIT);

    assertEquals(0, result.exitCode(), result.all());
    // Other messages are about the units of this machine.
    assertEquals(
        List.of(), result.all().lines().filter(line -> line.contains("gofka.service")).toList());
  }
}
