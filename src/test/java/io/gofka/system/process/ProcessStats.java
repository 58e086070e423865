package io.gofka.system.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** What {@code /proc} says about a process. */
public final class ProcessStats {
  private static final double TICKS_PER_SECOND = 100; // USER_HZ, fixed by the kernel's interface.

  private ProcessStats() {}

  /** The name and the processor time of a process or a thread. Source: proc_pid_stat(5). */
  public record Stat(String name, double userSeconds, double kernelSeconds) {
    /** Reads the file {@code stat} in the folder of a process or a thread. */
    public static Stat of(Path folder) throws IOException {
      String line = Files.readString(folder.resolve("stat"));
      int endOfName = line.lastIndexOf(')'); // A name may have spaces and brackets.
      String[] fields = line.substring(endOfName + 2).split(" ");
      return new Stat(
          line.substring(line.indexOf('(') + 1, endOfName),
          Long.parseLong(fields[11]) / TICKS_PER_SECOND,
          Long.parseLong(fields[12]) / TICKS_PER_SECOND);
    }

    public double cpuSeconds() {
      return userSeconds + kernelSeconds;
    }
  }

  /** Processor time in user and kernel mode since the process began, in seconds. */
  public static double cpuSeconds(long pid) {
    try {
      return Stat.of(Path.of("/proc", Long.toString(pid))).cpuSeconds();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Resident memory in bytes. */
  public static long residentBytes(long pid) {
    return bytes(pid, "VmRSS");
  }

  /** The most resident memory that it has had. */
  public static long peakResidentBytes(long pid) {
    return bytes(pid, "VmHWM");
  }

  private static long bytes(long pid, String field) {
    for (String line : read(pid, "status").split("\n")) {
      if (line.startsWith(field + ":")) {
        return Long.parseLong(line.replaceAll("\\D", "")) * 1024;
      }
    }
    throw new IllegalStateException("no " + field + " for process " + pid);
  }

  /** What it has read from a disk, and not from the page cache, since it began. */
  public static long bytesReadFromDisk(long pid) {
    return read(pid, "io")
        .lines()
        .filter(line -> line.startsWith("read_bytes:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no read_bytes for process " + pid));
  }

  /** The number of file descriptors the process holds. */
  public static int openFiles(long pid) {
    String[] names = Path.of("/proc", Long.toString(pid), "fd").toFile().list();
    if (names == null) {
      throw new IllegalStateException("no such process: " + pid);
    }
    return names.length;
  }

  /** The number of sockets among them. */
  public static int openSockets(long pid) {
    int sockets = 0;
    try (var links = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "fd"))) {
      for (Path link : links) {
        try {
          if (Files.readSymbolicLink(link).toString().startsWith("socket:")) {
            sockets++;
          }
        } catch (NoSuchFileException closed) {
          // Closed in between.
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return sockets;
  }

  private static String read(long pid, String file) {
    try {
      return Files.readString(Path.of("/proc", Long.toString(pid), file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
