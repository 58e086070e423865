package io.gofka.system.process;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessLogsTest {
  private static Path folderOfJavaWith(String option) {
    try (var java = ForkedProcess.start(Java.command("16m", List.of(option)))) {
      java.await(LIMIT);
      return java.outFile().getParent();
    }
  }

  @Test
  void failureNamesTheOutputOfAFailedProcessOnly() {
    var failure = new IllegalStateException("no answer");
    Path succeeded = folderOfJavaWith("-version");
    Path failed = folderOfJavaWith("-no-such-option");

    Throwable named = ProcessLogs.withLogFiles(failure);

    assertSame(failure, named.getCause());
    assertTrue(named.getMessage().contains("no answer"), named::getMessage);
    assertTrue(named.getMessage().contains(failed.resolve("err").toString()), named::getMessage);
    assertFalse(
        named.getMessage().contains(succeeded.resolve("err").toString()), named::getMessage);
  }
}
