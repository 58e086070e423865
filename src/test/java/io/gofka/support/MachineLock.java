package io.gofka.support;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.gofka.system.process.TestFolders;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A reentrant read-write lock between the JVMs that run tests. While a JVM waits for the exclusive
 * lock, no further JVM gets the shared lock.
 */
public final class MachineLock {
  /** See {@link Alone}. A test class takes this lock before any other. */
  static final MachineLock PROCESSORS =
      new MachineLock(TestFolders.cache().resolve("processors.lock"));

  /**
   * Browsers share this lock, and a test with Docker holds it exclusively. Docker adds addresses to
   * the machine, and Chromium aborts its requests when that happens.
   */
  public static final MachineLock NETWORK =
      new MachineLock(TestFolders.cache().resolve("network.lock"));

  /** The byte that a JVM locks while it waits for {@link #RESOURCE}. */
  private static final int QUEUE = 0;

  private static final int RESOURCE = 1;

  private final Path file;
  private FileLock held;
  private int holders;

  MachineLock(Path file) {
    this.file = file;
  }

  /** Waits until no other JVM holds the lock exclusively. */
  public Closeable shared() {
    return acquire(true);
  }

  /** Waits until no other JVM holds the lock. */
  public Closeable exclusive() {
    return acquire(false);
  }

  private synchronized Closeable acquire(boolean shared) {
    if (holders == 0) {
      held = lockFile(shared);
    } else if (held.isShared() && !shared) {
      throw new IllegalStateException("This JVM shares " + file + ", and would wait for itself.");
    }
    holders++;
    return this::release;
  }

  private FileLock lockFile(boolean shared) {
    try {
      Files.createDirectories(file.getParent());
      FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE);
      try (FileLock turn = channel.lock(QUEUE, 1, false)) {
        return turn.channel().lock(RESOURCE, 1, shared);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private synchronized void release() throws IOException {
    if (--holders == 0) {
      held.channel().close();
    }
  }
}
