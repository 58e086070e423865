package io.gofka.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuTimeTest {
  @TempDir Path process;

  private void stat(String folder, String name, int userTicks, int kernelTicks) throws IOException {
    Files.writeString(
        Files.createDirectories(process.resolve(folder)).resolve("stat"),
        "7 (" + name + ") S 1 7 7 0 -1 0 900 0 3 0 " + userTicks + " " + kernelTicks + " 5 6 20\n");
  }

  @Test
  void compilersCountNeitherAsUserNorAsKernelTime() throws IOException {
    stat("", "java", 1_000, 500);
    stat("task/8", "C1 CompilerThre", 100, 25);
    stat("task/9", "C2 CompilerThre", 200, 25);
    stat("task/10", "loop (1) x", 400, 300);
    Files.createDirectories(process.resolve("task/11")); // A thread that ends meanwhile.

    assertEquals(new CpuTime(7, 4.5, 3.5), CpuTime.read(process));
  }

  @Test
  void processWithoutCompilerThreadsIsRefused() throws IOException {
    stat("", "sh", 10, 10);
    stat("task/7", "sh", 10, 10);

    var refusal = assertThrows(IllegalStateException.class, () -> CpuTime.read(process));
    assertEquals(process + " has no JIT compiler", refusal.getMessage());
  }
}
