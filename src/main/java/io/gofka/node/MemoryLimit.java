package io.gofka.node;

import io.gofka.common.HeapShare;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The memory that a container, or another control group of Linux, allows this process, and what
 * fits into it. Such a process sees all processors of its host, however little memory it has.
 *
 * @param bytes {@link Long#MAX_VALUE} without a limit
 */
public record MemoryLimit(long bytes) {
  private static final long MB = 1 << 20;

  /** For the threads, buffers and caches that each processor brings with it. */
  private static final long BYTES_PER_PROCESSOR = 128 * MB;

  /** So that one busy shard doesn't hold up all partitions. */
  private static final int LEAST_PROCESSORS = 2;

  /** Classes, compiled code and stacks. */
  private static final long JVM_BYTES = 96 * MB;

  /** The collector's own tables take this part of the heap's size. */
  private static final int COLLECTOR_PART = 16;

  /** However large the heap is, direct buffers get so much, or that part of the limit. */
  private static final long LEAST_DIRECT_BYTES = 32 * MB;

  private static final int LEAST_DIRECT_PART = 8;

  private static final String NETTY_DIRECT = "io.netty.maxDirectMemory";
  private static final String NETTY_PROCESSORS = "io.netty.availableProcessors";

  /** Read by the JDK, it would cost the start several times as much. */
  public static final MemoryLimit OF_PROCESS =
      read(Path.of(System.getenv().getOrDefault("SERVER_CONTAINER_ROOT", "") + "/"));

  /** The lowest limit of the process's group and of those above it, in both versions of cgroup. */
  static MemoryLimit read(Path root) {
    long lowest = Long.MAX_VALUE;
    Path groups = root.resolve("sys/fs/cgroup");
    for (String line : text(root.resolve("proc/self/cgroup")).split("\n", -1)) {
      String[] fields = line.split(":", 3);
      if (fields.length == 3 && fields[1].isEmpty()) {
        lowest = Math.min(lowest, lowest(groups, fields[2], "memory.max"));
      } else if (fields.length == 3 && fields[1].equals("memory")) {
        lowest =
            Math.min(lowest, lowest(groups.resolve("memory"), fields[2], "memory.limit_in_bytes"));
      }
    }
    return new MemoryLimit(lowest);
  }

  /** A container may be told the host's name of its group, and have that group at the top. */
  private static long lowest(Path top, String group, String file) {
    long lowest = Long.MAX_VALUE;
    for (String name = group + "/"; name.contains("/"); ) {
      name = name.substring(0, name.lastIndexOf('/'));
      try {
        lowest = Math.min(lowest, Long.parseLong(text(Path.of(top + name, file)).strip()));
      } catch (NumberFormatException | InvalidPathException noLimit) {
        // The file says "max", or isn't there.
      }
    }
    return lowest;
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException otherSystem) {
      return "";
    }
  }

  /** How many of the machine's processors get threads and a log shard. */
  public int processors(int available) {
    return (int) Math.min(available, Math.max(LEAST_PROCESSORS, bytes / BYTES_PER_PROCESSOR));
  }

  /** What the heap leaves for direct buffers; at most as much again, which is Java's default. */
  long directBytes(long heapBytes) {
    long left = bytes - JVM_BYTES - heapBytes - heapBytes / COLLECTOR_PART;
    long least = Math.max(LEAST_DIRECT_BYTES, bytes / LEAST_DIRECT_PART);
    return Math.min(heapBytes, Math.max(least, left));
  }

  /** What is left for other processes when this one uses all that it may. */
  public long spareBytes(long heapBytes) {
    return bytes - JVM_BYTES - heapBytes - heapBytes / COLLECTOR_PART - directBytes(heapBytes);
  }

  /** What the user should know of a heap that doesn't fit. */
  public Optional<String> warning(long heapBytes) {
    return heapBytes <= bytes - JVM_BYTES - LEAST_DIRECT_BYTES
        ? Optional.empty()
        : Optional.of(
            "The heap may grow to "
                + heapBytes / MB
                + " MB, but this process is limited to "
                + bytes / MB
                + " MB, and the system kills it when it needs more. Raise the limit, or give the heap at most"
                + " half of it (java -Xmx, or KAFKA_HEAP_OPTS)");
  }

  /**
   * Sizes the buffers of this process, unless its options do. Only for a process that is a node and
   * nothing else, and before it loads Netty.
   */
  public void fitBuffers() {
    int available = Runtime.getRuntime().availableProcessors();
    if (processors(available) < available) {
      System.getProperties().putIfAbsent(NETTY_PROCESSORS, Integer.toString(processors(available)));
    }
    long direct = directBytes(HeapShare.HEAP_BYTES);
    if (direct < HeapShare.HEAP_BYTES
        && ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .noneMatch(option -> option.startsWith("-XX:MaxDirectMemorySize"))) {
      System.getProperties().putIfAbsent(NETTY_DIRECT, Long.toString(direct));
    }
  }
}
