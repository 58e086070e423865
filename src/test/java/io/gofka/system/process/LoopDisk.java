package io.gofka.system.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.gofka.support.Hang;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An ext4 file system in a file, which can lose its unsynced writes while it is mounted. */
final class LoopDisk {
  private static final long SIZE_BYTES = 4L << 30;

  private static final int O_RDONLY = 0;
  private static final long EXT4_IOC_SHUTDOWN = 0x8004_587DL;
  private static final int EXT4_GOING_FLAGS_NOLOGFLUSH = 2;

  private static final MethodHandle OPEN =
      function(
          "open",
          FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT),
          Linker.Option.firstVariadicArg(2));
  private static final MethodHandle IOCTL =
      function(
          "ioctl",
          FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
          Linker.Option.firstVariadicArg(2));
  private static final MethodHandle CLOSE =
      function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

  private final Path image;

  /** Creates the image as a sparse file, and doesn't mount it. */
  LoopDisk(Path image) throws IOException {
    this.image = Files.createFile(image);
    try (var file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(SIZE_BYTES);
    }
    run("mkfs.ext4", "-q", "-m", "0", image.toString());
  }

  Path image() {
    return image;
  }

  /**
   * Opens the folder on which the file system is mounted.
   *
   * @throws IllegalArgumentException if the folder is on any other file system
   */
  Mount open(Path folder) throws IOException {
    int descriptor;
    try (Arena arena = Arena.ofConfined()) {
      descriptor = call(OPEN, arena.allocateFrom(folder.toString()), O_RDONLY);
    }
    if (descriptor < 0) {
      throw new IOException(folder + " can't be opened");
    }
    var mount = new Mount(descriptor);
    try {
      // A shutdown would stop the machine's own file system just as well. The check uses the
      // descriptor, because the path can lead elsewhere after an unmount.
      if (!holds(mount.root())) {
        throw new IllegalArgumentException(folder + " is not on the loop device of " + image);
      }
      return mount;
    } catch (IOException | RuntimeException failure) {
      mount.close();
      throw failure;
    }
  }

  /** Delays the unmount, which would write all that is unsynced, until it is closed. */
  final class Mount implements AutoCloseable {
    private final int descriptor;

    private Mount(int descriptor) {
      this.descriptor = descriptor;
    }

    Path root() {
      return Path.of("/proc/self/fd/" + descriptor);
    }

    /** Shuts the file system down without writing its dirty pages or its journal. */
    void shutDown() throws IOException {
      try (Arena arena = Arena.ofConfined()) {
        var flags = arena.allocateFrom(JAVA_INT, EXT4_GOING_FLAGS_NOLOGFLUSH);
        if (call(IOCTL, descriptor, EXT4_IOC_SHUTDOWN, flags) != 0) {
          throw new IOException("the file system in " + image + " can't be shut down");
        }
      }
    }

    @Override
    public void close() {
      call(CLOSE, descriptor);
    }
  }

  /** Whether the file is on the only loop device of the image. */
  private boolean holds(Path file) throws IOException {
    List<Path> devices = devices();
    return devices.size() == 1
        && Files.getAttribute(devices.getFirst(), "unix:rdev")
            .equals(Files.getAttribute(file, "unix:dev"));
  }

  /** A mount before that would get the file system that was shut down. */
  void awaitDetached() {
    Await.until(image + " has no loop device", () -> devices().isEmpty());
  }

  private List<Path> devices() {
    return run("losetup", "--noheadings", "--output", "NAME", "--associated", image.toString())
        .lines()
        .map(name -> Path.of(name.strip()))
        .toList();
  }

  @SuppressWarnings("restricted")
  private static MethodHandle function(
      String name, FunctionDescriptor signature, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, options);
  }

  private static int call(MethodHandle function, Object... arguments) {
    try {
      return (int) function.invokeWithArguments(arguments);
    } catch (Throwable failure) {
      throw new IllegalStateException(failure);
    }
  }

  static String run(String... command) {
    var result = ForkedProcess.run(List.of(command), Hang.LIMIT);
    if (result.exitCode() != 0) {
      throw new IllegalStateException(String.join(" ", command) + ": " + result.all());
    }
    return result.out();
  }
}
