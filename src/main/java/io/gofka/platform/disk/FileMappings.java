package io.gofka.platform.disk;

import io.gofka.common.Loggers;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;

/**
 * Checks whether a part of a file is in memory, by mapping it briefly. The mapping is released at
 * once: left to the garbage collector, it would keep deleted segments on disk.
 */
final class FileMappings {
  private FileMappings() {}

  /** Also false when unknown: then a worker reads the bytes, and reports what fails. */
  static boolean isResident(FileChannel file, long position, int length) {
    try (Arena mapping = Arena.ofConfined()) {
      return file.map(MapMode.READ_ONLY, position, length, mapping).isLoaded();
    } catch (IOException failure) {
      Loggers.of(FileMappings.class).debug("A part of a file can't be mapped", failure);
      return false;
    }
  }
}
