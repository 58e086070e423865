package io.gofka.log.shard.replication;

import static java.util.stream.Collectors.toSet;

import io.gofka.common.TopicPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * {@code replication-offset-checkpoint} of a log directory: the recent high watermarks, in Kafka's
 * format (a version line, the number of entries, then topic, partition and offset of each). Each
 * shard but the first writes a file of its own, with its number at the end.
 *
 * <p>It only affects how soon records can be read after a restart: a high watermark that is too low
 * is corrected by replication.
 */
public final class WatermarkCheckpoint {
  private static final String FILE = "replication-offset-checkpoint";
  private static final String VERSION = "0";
  private static final int MAX_BYTES = 64 << 20;

  private WatermarkCheckpoint() {}

  static String file(int shard) {
    return shard == 0 ? FILE : FILE + "." + shard;
  }

  /**
   * Reads the files of all shards of the previous run, whatever their number; the lowest value
   * counts where they differ. For a worker.
   */
  public static Map<TopicPartition, Long> readAll(Disk disk) throws IOException {
    Map<TopicPartition, Long> found = new HashMap<>();
    for (String name : disk.list(Disk.ROOT)) {
      if (name.startsWith(FILE) && !name.endsWith(LogFiles.TEMPORARY)) {
        byte[] content = disk.readStart(name, MAX_BYTES).orElse(new byte[0]);
        decode(content).forEach((partition, offset) -> found.merge(partition, offset, Math::min));
      }
    }
    return found;
  }

  /** Removes the files of shards that the node no longer has. For a worker. */
  static void removeBeyond(int shards, Disk disk) throws IOException {
    Set<String> kept =
        IntStream.range(0, shards).mapToObj(WatermarkCheckpoint::file).collect(toSet());
    for (String name : disk.list(Disk.ROOT)) {
      if (name.startsWith(FILE) && !name.endsWith(LogFiles.TEMPORARY) && !kept.contains(name)) {
        disk.delete(name);
      }
    }
  }

  static byte[] encode(SortedMap<TopicPartition, Long> watermarks) {
    StringBuilder text = new StringBuilder(VERSION).append('\n').append(watermarks.size());
    watermarks.forEach(
        (partition, offset) ->
            text.append('\n')
                .append(partition.topic())
                .append(' ')
                .append(partition.partition())
                .append(' ')
                .append(offset.longValue()));
    return text.append('\n').toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Empty when the content is incomplete or not a checkpoint. */
  static Map<TopicPartition, Long> decode(byte[] content) {
    List<String> lines = new String(content, StandardCharsets.UTF_8).lines().toList();
    Map<TopicPartition, Long> watermarks = new HashMap<>();
    try {
      if (lines.size() < 2
          || !lines.get(0).equals(VERSION)
          || Integer.parseInt(lines.get(1)) != lines.size() - 2) {
        return Map.of();
      }
      for (String line : lines.subList(2, lines.size())) {
        String[] words = line.split(" ", -1);
        watermarks.put(
            new TopicPartition(words[0], Integer.parseInt(words[1])), Long.parseLong(words[2]));
      }
      return watermarks;
    } catch (NumberFormatException | IndexOutOfBoundsException damaged) {
      return Map.of();
    }
  }
}
