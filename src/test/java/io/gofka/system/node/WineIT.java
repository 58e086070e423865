package io.gofka.system.node;

import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs {@link PortableIT} on a JDK for Windows, in a Wine prefix of its own. */
@InLongRuns
@Needs({Need.WINDOWS_JDK, Need.WINE})
class WineIT {

  @Test
  void nodeCommandLineDemoAndTestClusterRunOnWindows() throws IOException {
    String jdk = Need.WINDOWS_JDK_FOLDER;
    Path folder = TestFolders.create("wine");
    Path prefix = folder.resolve("prefix");
    // Without the overrides, Wine offers to download .NET and a browser.
    Map<String, String> environment =
        Map.of(
            "WINEPREFIX",
            prefix.toString(),
            "WINEDEBUG",
            "-all",
            "WINEDLLOVERRIDES",
            "mscoree,mshtml=");
    List<String> java =
        List.of(
            "wine", Path.of(jdk, "bin", "java.exe").toString(), "@" + inWine(arguments(folder)));
    try (ForkedProcess process = ForkedProcess.start(java, environment, null)) {
      ForkedProcess.Result result = process.await(LONG_LIMIT);
      assertEquals(0, result.exitCode(), result::all);
    } finally {
      // Ends what is left in this prefix.
      ForkedProcess.start(List.of("wineserver", "--kill"), environment, null).await(LONG_LIMIT);
      TestFolders.delete(prefix);
    }
  }

  /** A file, since the class path is too long for a command line of Windows. */
  private static Path arguments(Path folder) throws IOException {
    String classPath =
        Stream.concat(Stream.of("target/classes"), Stream.of(Java.testClassPath().split(":")))
            .map(entry -> inWine(Path.of(entry)))
            .collect(Collectors.joining(";"));
    Stream<String> arguments =
        Stream.of(
            "-Xmx256m",
            "-XX:TieredStopAtLevel=1",
            "-Dgofka.fork=" + Integer.getInteger("gofka.fork", 1),
            "-Dgofka.jar=" + inWine(GofkaProcess.jar()),
            "-Dgofka.it=" + inWine(folder),
            "-cp",
            classPath,
            PortableIT.class.getName());
    return Files.write(
        folder.resolve("arguments"), arguments.map(word -> '"' + word + '"').toList());
  }

  private static String inWine(Path path) {
    return "Z:" + path.toAbsolutePath();
  }
}
