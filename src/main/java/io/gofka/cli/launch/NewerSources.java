package io.gofka.cli.launch;

import io.gofka.common.OperatingSystem;
import java.io.File;
import java.util.List;
import java.util.Optional;

/** Notices that the jar of a checkout is older than its sources. */
public final class NewerSources {
  /** The scripts name the checkout's folder in this system property. */
  public static final String PROPERTY = "gofka.checkout";

  private static final List<String> SOURCES =
      List.of("pom.xml", "src/main/java", "src/main/resources", "webroot");

  private NewerSources() {}

  /** A sentence that says how to build the jar again; empty if the jar is current. */
  public static Optional<String> note(File checkout) {
    long builtMs = new File(checkout, "target/gofka.jar").lastModified();
    for (String source : SOURCES) {
      if (hasNewerFile(new File(checkout, source), builtMs)) {
        String maven = OperatingSystem.isWindows() ? ".\\mvnw" : "./mvnw";
        return Optional.of(
            "gofka: The sources are newer than the jar. To build it again, run this in %s: %s -B -Dmaven.test.skip package"
                .formatted(checkout, maven));
      }
    }
    return Optional.empty();
  }

  /** Every command waits for this, so a source file costs one system call. */
  private static boolean hasNewerFile(File file, long builtMs) {
    File[] entries = file.getPath().endsWith(".java") ? null : file.listFiles();
    if (entries == null) {
      return file.lastModified() > builtMs;
    }
    for (File entry : entries) {
      if (!entry.getName().startsWith(".") && hasNewerFile(entry, builtMs)) {
        return true;
      }
    }
    return false;
  }
}
