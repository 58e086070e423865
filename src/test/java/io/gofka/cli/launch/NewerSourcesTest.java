package io.gofka.cli.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewerSourcesTest {
  @TempDir Path checkout;

  @ParameterizedTest
  @ValueSource(
      strings = {"pom.xml", "src/main/java/a/B.java", "src/main/resources/c", "webroot/d/e.js"})
  void onlyASourceOfTheJarThatIsNewerIsNoted(String source) throws IOException {
    touch("target/gofka.jar", 2);
    touch(source, 1);
    touch("src/test/java/BTest.java", 3);
    touch("src/main/java/a/.B.java.swp", 3);
    assertEquals(Optional.empty(), NewerSources.note(checkout.toFile()));

    touch(source, 3);
    String note = NewerSources.note(checkout.toFile()).orElseThrow();
    assertTrue(note.endsWith("mvnw -B -Dmaven.test.skip package"), note);
  }

  private void touch(String path, int minute) throws IOException {
    Path file = checkout.resolve(path);
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(Files.writeString(file, ""), FileTime.fromMillis(minute * 60_000L));
  }
}
