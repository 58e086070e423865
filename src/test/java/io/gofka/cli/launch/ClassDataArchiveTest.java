package io.gofka.cli.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClassDataArchiveTest {
  private static final long MUCH_LATER_MS = Long.MAX_VALUE;

  @TempDir Path folder;

  @Test
  void archiveIsMadeOnceForEachJarAndAgainWhenTheAttemptHasFailed() throws IOException {
    Path archive = folder.resolve("gofka/a.jsa");
    assertTrue(ClassDataArchive.claim(archive, "first jar", true, 0));
    assertFalse(ClassDataArchive.claim(archive, "first jar", true, 0));
    assertTrue(ClassDataArchive.claim(archive, "first jar", true, MUCH_LATER_MS));

    make(archive);
    assertFalse(ClassDataArchive.claim(archive, "first jar", true, MUCH_LATER_MS));
    assertTrue(ClassDataArchive.claim(archive, "first", true, 0));
    assertFalse(Files.exists(archive));
    assertFalse(Files.exists(ClassDataArchive.ofNodes(archive)));
    assertFalse(ClassDataArchive.claim(archive, "first", true, 0));
  }

  @Test
  void onlyTheNewestArchivesAreKept() throws IOException {
    for (int i = 1; i <= 5; i++) {
      Files.createFile(folder.resolve(i + ".jsa"));
      Path stamp = Files.createFile(folder.resolve(i + ".jsa.txt"));
      Files.setLastModifiedTime(stamp, FileTime.fromMillis(i == 3 ? 0 : 10_000));
    }
    Files.createDirectories(folder.resolve("3.jsa.work/data"));
    Files.createFile(folder.resolve("3.jsa.node"));
    Files.createFile(folder.resolve("3.jsa.dev"));
    Files.createFile(folder.resolve("3.jsa.node.crc"));

    ArchiveMaker.deleteOldest(folder);

    assertEquals(
        Set.of("1.jsa 1.jsa.txt 2.jsa 2.jsa.txt 4.jsa 4.jsa.txt 5.jsa 5.jsa.txt".split(" ")),
        Set.of(folder.toFile().list()));
  }

  @Test
  void archivesAreMadeAgainIfOnlyTheFirstWasWritten() throws IOException {
    Path archive = folder.resolve("a.jsa");
    assertTrue(ClassDataArchive.claim(archive, "jar", true, 0));
    Files.createFile(archive);
    assertFalse(ClassDataArchive.claim(archive, "jar", true, 0));
    assertTrue(ClassDataArchive.claim(archive, "jar", true, MUCH_LATER_MS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.jsa", "a.jsa.node", "a.jsa.dev"})
  void archiveThatTheJvmRejectsIsMadeAgainOnlyIfItIsDamaged(String damaged) throws IOException {
    Path archive = folder.resolve("a.jsa");
    assertTrue(ClassDataArchive.claim(archive, "jar", true, 0));
    make(archive);
    assertFalse(ClassDataArchive.claim(archive, "jar", false, MUCH_LATER_MS));

    Files.writeString(folder.resolve(damaged), "clashes");
    assertTrue(ClassDataArchive.claim(archive, "jar", false, 0));
    assertFalse(Files.exists(archive));
    assertFalse(ClassDataArchive.claim(archive, "jar", false, 0));
  }

  /** Without Gofka's archive, the JVM accepts its own archive. */
  @ParameterizedTest
  @ValueSource(strings = {"a.jsa", "a.jsa.node", "a.jsa.dev", "a.jsa.crc"})
  void archiveThatTheScriptHasLeftOutIsMadeAgain(String cut) throws IOException {
    Path archive = folder.resolve("a.jsa");
    assertTrue(ClassDataArchive.claim(archive, "jar", true, 0));
    make(archive);
    Files.writeString(folder.resolve(cut), "cla");
    assertTrue(ClassDataArchive.claim(archive, "jar", true, 0));
  }

  private static void make(Path archive) throws IOException {
    for (Path file : ClassDataArchive.all(archive)) {
      Files.writeString(file, "classes");
      Files.write(Path.of(file + ".crc"), ClassDataArchive.checksum(file));
    }
  }
}
