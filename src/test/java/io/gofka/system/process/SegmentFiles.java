package io.gofka.system.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.gofka.support.Hang;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** Finds and damages the segments of a node, which may be running. */
public final class SegmentFiles {
  private SegmentFiles() {}

  /** A byte of a segment. */
  public record Place(Path segment, long position) {
    /** Returns false if the byte no longer exists, as after a compaction. */
    public boolean flip(int bit) throws IOException {
      try (FileChannel file = FileChannel.open(segment, READ, WRITE)) {
        ByteBuffer content = ByteBuffer.allocate(1);
        if (file.read(content, position) < 1) {
          return false;
        }
        file.write(content.put(0, (byte) (content.get(0) ^ (1 << bit))).flip(), position);
        file.force(false); // Only a clean page can leave the page cache.
        return true;
      } catch (NoSuchFileException deleted) {
        return false;
      }
    }
  }

  public static Path folder(Broker node, TopicPartition partition) {
    return node.dataDir().resolve("logs").resolve(partition.toString());
  }

  /** The oldest segment is the first. */
  public static List<Path> of(Broker node, TopicPartition partition) throws IOException {
    try (var files = Files.list(folder(node, partition))) {
      return files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
    }
  }

  /** The last byte of the text's first occurrence. */
  public static Place find(Broker node, TopicPartition partition, String text) throws IOException {
    for (Path segment : of(node, partition)) {
      int position = Files.readString(segment, ISO_8859_1).indexOf(text);
      if (position >= 0) {
        return new Place(segment, position + text.length() - 1L);
      }
    }
    throw new AssertionError("no segment in " + folder(node, partition) + " has " + text);
  }

  /** Needs Linux. */
  public static void dropFromPageCache(Path segment) {
    var command = List.of("dd", "if=" + segment, "iflag=nocache", "count=0");
    var result = ForkedProcess.run(command, Hang.LIMIT);
    if (result.exitCode() != 0 && Files.exists(segment)) {
      throw new IllegalStateException(command + ": " + result.all());
    }
  }
}
