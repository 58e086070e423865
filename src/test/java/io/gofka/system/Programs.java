package io.gofka.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Programs of others that some tests need. */
final class Programs {
  private Programs() {}

  /** Whether the machine has the program; says so on standard error when it has not. */
  static boolean isInstalled(String name, String debianPackage) {
    boolean installed =
        List.of(System.getenv("PATH").split(":")).stream()
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, name)));
    if (!installed) {
      System.err.println(
          "SKIPPED: " + name + " is not installed (apt-get install " + debianPackage + ")");
    }
    return installed;
  }
}
