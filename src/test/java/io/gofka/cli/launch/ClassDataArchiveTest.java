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

class ClassDataArchiveTest {
  private static final long MUCH_LATER_MS = Long.MAX_VALUE;

  @TempDir Path folder;

  @Test
  void archiveIsMadeOnceForEachJarAndAgainWhenTheAttemptHasFailed() throws IOException {
    Path archive = folder.resolve("gofka/a.jsa");
    assertTrue(ClassDataArchive.claim(archive, "first jar", true, 0));
    assertFalse(ClassDataArchive.claim(archive, "first jar", true, 0));
    assertTrue(ClassDataArchive.claim(archive, "first jar", true, MUCH_LATER_MS));

    Files.createFile(archive);
    assertFalse(ClassDataArchive.claim(archive, "first jar", true, MUCH_LATER_MS));
    assertTrue(ClassDataArchive.claim(archive, "first", true, 0));
    assertFalse(Files.exists(archive));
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

    ArchiveMaker.deleteOldest(folder);

    assertEquals(
        Set.of("1.jsa 1.jsa.txt 2.jsa 2.jsa.txt 4.jsa 4.jsa.txt 5.jsa 5.jsa.txt".split(" ")),
        Set.of(folder.toFile().list()));
  }

  @Test
  void archiveThatTheJvmRejectsIsMadeAgainOnlyIfItIsDamaged() throws IOException {
    Path archive = folder.resolve("a.jsa");
    assertTrue(ClassDataArchive.claim(archive, "jar", true, 0));
    Files.writeString(archive, "classes");
    Files.write(folder.resolve("a.jsa.crc"), ClassDataArchive.checksum(archive));
    assertFalse(ClassDataArchive.claim(archive, "jar", false, MUCH_LATER_MS));

    Files.writeString(archive, "clashes");
    assertTrue(ClassDataArchive.claim(archive, "jar", false, 0));
    assertFalse(Files.exists(archive));
    assertFalse(ClassDataArchive.claim(archive, "jar", false, 0));
  }
}
