package io.gofka.chaos.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDemoFolderTest {
  @TempDir private Path parent;

  @Test
  void temporaryFolderIsDeletedWithItsContentAndNothingElse() throws IOException {
    Path outside = Files.writeString(parent.resolve("outside"), "stays");
    FileDemoFolder folder = FileDemoFolder.temporary(parent);
    Files.createDirectories(folder.path().resolve("broker-1/data"));
    Files.createSymbolicLink(folder.path().resolve("broker-1/link"), parent);
    folder.close();
    assertFalse(Files.exists(folder.path()));
    assertEquals("stays", Files.readString(outside));
  }

  @Test
  void onlyFoldersOfDemosThatNoLongerRunAreAbandoned() throws IOException {
    Path abandoned = Files.createDirectories(parent.resolve("gofka-demo-1/broker-1"));
    Files.createFile(abandoned.resolveSibling("demo.lock"));
    Path foreign = Files.createDirectories(parent.resolve("gofka-demo-notes"));
    try (FileDemoFolder running = FileDemoFolder.temporary(parent)) {
      FileDemoFolder.deleteAbandoned(parent);
      assertFalse(Files.exists(abandoned.getParent()));
      assertTrue(Files.exists(foreign));
      assertTrue(Files.exists(running.path()));
    }
  }

  @Test
  void keptFolderStaysAndIsUsedByOneDemoAtATime() throws IOException {
    Path path = parent.resolve("kept");
    try (FileDemoFolder folder = FileDemoFolder.kept(path)) {
      assertTrue(folder.isKept());
      String message =
          assertThrows(IOException.class, () -> FileDemoFolder.kept(path).close()).getMessage();
      assertEquals("Another demo uses " + path + ". Stop it, or choose another folder.", message);
    }
    FileDemoFolder.kept(path).close();
    assertTrue(Files.exists(path));
  }

  @Test
  void folderWithSomethingElseIsRefused() throws IOException {
    Files.createFile(parent.resolve("photo"));
    String message =
        assertThrows(IOException.class, () -> FileDemoFolder.kept(parent).close()).getMessage();
    assertTrue(message.contains("something else"), message);
  }
}
