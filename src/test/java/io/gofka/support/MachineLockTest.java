package io.gofka.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Need.LINUX)
class MachineLockTest {
  @TempDir Path folder;

  static final class OtherJvm {
    public static void main(String[] arguments) throws IOException {
      var lock = new MachineLock(Path.of(arguments[0], "lock"));
      Closeable held = arguments[1].equals("shared") ? lock.shared() : lock.exclusive();
      held.close();
    }
  }

  private ForkedProcess start(String mode) {
    List<String> arguments = List.of(folder.toString(), mode);
    return ForkedProcess.start(
        Java.onTestClassPath("32m", OtherJvm.class.getName(), arguments), Map.of(), null);
  }

  private static void assertWaits(ForkedProcess jvm) {
    String waiting = "(?s).*-> POSIX +ADVISORY +\\w+ +" + jvm.pid() + " .*";
    Await.until(
        "the JVM waits or has ended",
        () -> !jvm.isAlive() || Files.readString(Path.of("/proc/locks")).matches(waiting));
    assertTrue(jvm.isAlive(), "the JVM did not wait");
  }

  @Test
  void jvmsShareTheLockUntilAJvmWaitsForTheExclusiveLock() throws IOException {
    var lock = new MachineLock(folder.resolve("lock"));
    Closeable held = lock.shared();
    assertThrows(IllegalStateException.class, lock::exclusive);
    try (ForkedProcess sharing = start("shared")) {
      assertEquals(0, sharing.await(Hang.LIMIT).exitCode());
    }
    try (ForkedProcess exclusive = start("exclusive")) {
      assertWaits(exclusive);
      lock.shared().close(); // A holder doesn't queue again.
      try (ForkedProcess late = start("shared")) {
        assertWaits(late);
        held.close();
        assertEquals(0, exclusive.await(Hang.LIMIT).exitCode());
        assertEquals(0, late.await(Hang.LIMIT).exitCode());
      }
    }
  }
}
