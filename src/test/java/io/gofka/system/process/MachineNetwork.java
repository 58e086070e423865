package io.gofka.system.process;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps tests with Docker apart from browsers and from each other. Docker adds interfaces to the
 * machine, and Chromium aborts its requests when that happens.
 */
public final class MachineNetwork {
  /** Stays open: closing any channel of a file releases all locks that the process has on it. */
  private static final FileChannel LOCKS = open();

  /** The locks of one JVM must not overlap, so each browser has its own byte. */
  private static final AtomicLong NEXT_BYTE = new AtomicLong();

  private MachineNetwork() {}

  /** Waits until no test changes the machine's network, and keeps it so until it is closed. */
  public static Closeable keepUnchanged() {
    return lock(NEXT_BYTE.getAndIncrement(), 1, true);
  }

  /** Waits until the caller is the only user of the machine's network. */
  public static Closeable change() {
    return lock(0, Long.MAX_VALUE, false);
  }

  private static Closeable lock(long position, long size, boolean shared) {
    try {
      return LOCKS.lock(position, size, shared)::release;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static FileChannel open() {
    try {
      return FileChannel.open(
          Files.createDirectories(TestFolders.cache()).resolve("network.lock"),
          CREATE,
          READ,
          WRITE);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
