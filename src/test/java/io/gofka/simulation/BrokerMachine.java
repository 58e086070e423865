package io.gofka.simulation;

import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;

/**
 * What outlives a broker's process: the kernel's boot id, and one disk as its log directory. As in
 * a node, the directory's id and the epoch of a clean stop are files, which are lost and restored
 * with the disk.
 */
final class BrokerMachine {
  private static final String CLEAN_STOP = "clean-stop";

  private final MemoryDisk disk = new MemoryDisk();
  private final UUID id;
  private int boots;
  private int directories;

  BrokerMachine(UUID id) {
    this.id = id;
  }

  MemoryDisk disk() {
    return disk;
  }

  String bootId() {
    return new UUID(id.getLeastSignificantBits(), boots).toString();
  }

  /** Loses any part of the writes that are not synced. */
  void losePower(World world) {
    boots++;
    loseUnsyncedWrites(world);
  }

  /** The same without a reboot, as network storage can. */
  void loseUnsyncedWrites(World world) {
    disk.losePower(new Random(world.random().nextLong()));
  }

  /** Starts again, and has lost no write. */
  void reboot() {
    boots++;
    disk.keepAllWrites();
  }

  /** Starts again, and has exactly these files. */
  void rebootWith(Map<String, byte[]> files) {
    boots++;
    disk.restore(files);
  }

  /** An empty disk gets a new id. */
  UUID directoryId() {
    if (read(LogFiles.DIRECTORY_ID).isEmpty()) {
      store(LogFiles.DIRECTORY_ID, new UUID(id.getMostSignificantBits(), ++directories).toString());
    }
    return UUID.fromString(read(LogFiles.DIRECTORY_ID));
  }

  void storeCleanEpoch(long epoch) {
    store(CLEAN_STOP, Long.toString(epoch));
  }

  boolean hasCleanEpoch() {
    return !read(CLEAN_STOP).isEmpty();
  }

  /** Only the first start after a clean stop gets its epoch. */
  OptionalLong takeCleanEpoch() {
    String epoch = read(CLEAN_STOP);
    if (epoch.isEmpty()) {
      return OptionalLong.empty();
    }
    store(CLEAN_STOP, "");
    return OptionalLong.of(Long.parseLong(epoch));
  }

  private String read(String file) {
    return new String(
        disk.read(file, Integer.MAX_VALUE).orElse(new byte[0]), StandardCharsets.UTF_8);
  }

  private void store(String file, String text) {
    try {
      disk.replace(file, text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
