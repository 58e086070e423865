package io.gofka.platform.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileUncachedHandleTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 4_096, 20_000})
  void anyRangeHasTheWrittenBytesUpToTheEndOfTheFile(int size) throws IOException {
    byte[] content = new byte[size];
    new Random(size).nextBytes(content);
    Disk disk = new FileDisk(directory);
    disk.write("file", content);
    try (DiskFile file = disk.openUncached("file")) {
      for (int position : List.of(0, 1, 4_095, 4_096, 9_000, 30_000)) {
        for (int length : List.of(1, 4_096, 5_000, 50_000)) {
          ByteBuffer read = ByteBuffer.allocate(length);
          file.read(read, position);
          assertArrayEquals(
              Arrays.copyOfRange(
                  content, Math.min(position, size), Math.min(position + length, size)),
              Arrays.copyOf(read.array(), read.position()));
        }
      }
    }
  }

  @Test
  void missingFileIsNotCreated() throws IOException {
    Disk disk = new FileDisk(directory);
    assertThrows(NoSuchFileException.class, () -> disk.openUncached("file"));
    assertEquals(List.of(), disk.list(Disk.ROOT));
  }
}
