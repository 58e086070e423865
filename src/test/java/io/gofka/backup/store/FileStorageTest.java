package io.gofka.backup.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.backup.BackupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileStorageTest {
  @TempDir Path volume;

  private final List<Path> synced = new ArrayList<>();

  @Test
  void foldersThatAKilledRunHasCreatedAreSyncedOnce() throws IOException {
    Path folder = Files.createDirectories(volume.resolve("safe/prod/topics/a"));
    var storage = new FileStorage(volume.resolve("safe/prod"), synced::add);

    storage.put("topics/a/1", new byte[1]);
    for (String name : List.of("", "safe", "safe/prod", "safe/prod/topics", "safe/prod/topics/a")) {
      assertTrue(synced.contains(volume.resolve(name)), name + " is not in " + synced);
    }
    synced.clear();
    storage.put("topics/a/2", new byte[1]);
    assertEquals(List.of(folder), synced);
  }

  @Test
  void onlyAFolderAboveTheBackupMayRefuseASync() throws IOException {
    Path root = Files.createDirectory(volume.resolve("safe"));
    refusingToSync(volume, root).put("points/1", new byte[1]);
    assertThrows(
        BackupException.class, () -> refusingToSync(root, root).put("points/2", new byte[1]));
  }

  private static FileStorage refusingToSync(Path refused, Path root) {
    return new FileStorage(
        root,
        folder -> {
          if (folder.equals(refused)) {
            throw new IOException("The sync fails.");
          }
        });
  }

  /** Otherwise a power failure could bring back a point whose packs are gone. */
  @Test
  void deletionIsSynced() {
    var storage = new FileStorage(volume, synced::add);
    storage.put("points/1", new byte[1]);
    synced.clear();
    storage.delete("points/1");
    assertEquals(List.of(volume.resolve("points")), synced);
  }

  @Test
  void putLeavesTheHalfWrittenFileOfAnotherCommandAlone() throws IOException {
    Path other = Files.createDirectory(volume.resolve("points")).resolve("1.tmp");
    Files.writeString(other, "other");
    new FileStorage(volume).put("points/1", new byte[1]);
    assertEquals("other", Files.readString(other));
  }
}
