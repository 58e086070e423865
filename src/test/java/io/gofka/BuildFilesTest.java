package io.gofka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a checkout needs to build on somebody else's machine. */
class BuildFilesTest {
  private static final Pattern REFUSED_BY_WINDOWS =
      Pattern.compile("(?i).*[<>:\"|?*\\\\].*|.*[. ]|(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?");

  private static final Set<String> NOT_CHECKED_IN = Set.of(".git", "target", "data");

  @Test
  void windowsAndMacOsCanHoldEveryName() throws IOException {
    List<Path> refused = new ArrayList<>();
    collectRefused(Path.of(""), refused);
    assertEquals(List.of(), refused);
  }

  private static void collectRefused(Path folder, List<Path> refused) throws IOException {
    Set<String> seen = new HashSet<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (REFUSED_BY_WINDOWS.matcher(name).matches()
            || !seen.add(name.toLowerCase(Locale.ROOT))) {
          refused.add(file);
        } else if (Files.isDirectory(file) && !NOT_CHECKED_IN.contains(name)) {
          collectRefused(file, refused);
        }
      }
    }
  }

  @Test
  void collectorAndFirstHeapOfMavenAreLeftToTheUser() throws IOException {
    String options = Files.readString(Path.of(".mvn/jvm.config"));
    assertFalse(Pattern.compile("Use\\w+GC|-Xms").matcher(options).find(), options);
  }

  /** Maven's plugin writes the script without the second sum, and fails where unzip is missing. */
  @Test
  void wrapperChecksBothFormsOfItsDownload() throws IOException {
    String settings = Files.readString(Path.of(".mvn/wrapper/maven-wrapper.properties"));
    for (String sum : List.of("distributionSha256Sum", "distributionTarSha256Sum")) {
      assertTrue(Pattern.compile(sum + "=\\p{XDigit}{64}").matcher(settings).find(), sum);
      assertTrue(Files.readString(Path.of("mvnw")).contains("$" + sum), sum);
    }
  }
}
