package io.gofka.log.report;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.log.disk.Stamp;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.BrokerRun;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code run.<shard>of<shards>} in a log directory: which process has used the directory last, and
 * what its replicas had.
 *
 * <p>The file is text with a stamp. Its first line has the version, broker id, incarnation id,
 * broker epoch, boot id and number of directories. Each further line has a replica's topic id,
 * topic, partition, state, offset and leader epoch. {@link State#JOURNALED} is written as {@code
 * CACHED} with a seventh word, because release 0.5.0 ignores the journal and must not trust the
 * log.
 *
 * @param bootId of the kernel; empty if unknown
 * @param directories how many log directories the broker had
 */
public record RunFile(
    int brokerId,
    BrokerRun run,
    Optional<String> bootId,
    int directories,
    Map<TopicIdPartition, Replica> replicas) {
  private static final Pattern NAME = Pattern.compile("run\\.(\\d{1,6})of([1-9]\\d{0,5})");
  private static final TopicIdPartition NO_OWNER = new TopicIdPartition(Uuids.ZERO, "", 0);
  private static final String VERSION = "0";
  private static final String UNKNOWN = "-";
  private static final int MAX_BYTES = 256 << 20;

  /** What happens to a replica's acknowledged records when its process ends. */
  public enum State {
    /** They survive while the kernel runs. */
    CACHED,
    /** Each record was synced before it was acknowledged. */
    SYNCED,
    /** The same, but perhaps only in the journal. */
    JOURNALED,
    /** The log was synced and closed. */
    CLOSED,
    /** A sync has failed, or the log is offline. */
    FAILED
  }

  /**
   * @param offset the log has reached at least this offset
   * @param lastEpoch of the last record, if the log ends exactly at {@code offset}; otherwise -1
   */
  public record Replica(State state, long offset, int lastEpoch) {
    public Replica(State state, long offset) {
      this(state, offset, -1);
    }

    /** Whether the log can't have grown since, so that it ends at {@code offset}. */
    public boolean isEnd() {
      return lastEpoch >= 0 && (state == State.CLOSED || state == State.FAILED);
    }
  }

  /** The number of shards can change between starts, so it is part of the file's name. */
  public record Name(int shard, LogShards shards) {
    static Optional<Name> parse(String file) {
      Matcher parts = NAME.matcher(file);
      return parts.matches()
          ? Optional.of(
              new Name(
                  Integer.parseInt(parts.group(1)),
                  new LogShards(Integer.parseInt(parts.group(2)))))
          : Optional.empty();
    }

    boolean covers(TopicIdPartition partition) {
      return shards.of(partition) == shard;
    }

    @Override
    public String toString() {
      return "run." + shard + "of" + shards.count();
    }
  }

  /** The files that may have partitions of this shard; damaged files are left out. Blocks. */
  public static Map<Name, RunFile> readAll(Disk disk, Name own) throws IOException {
    Map<Name, RunFile> files = new LinkedHashMap<>();
    for (String file : disk.list(Disk.ROOT)) {
      Optional<Name> name =
          Name.parse(file).filter(each -> each.equals(own) || !each.shards().equals(own.shards()));
      if (name.isPresent()) {
        disk.readStart(file, MAX_BYTES)
            .flatMap(content -> Stamp.fromText(NO_OWNER, file, content))
            .flatMap(RunFile::decode)
            .ifPresent(read -> files.put(name.get(), read));
      }
    }
    return files;
  }

  private static Optional<RunFile> decode(byte[] content) {
    List<String> lines = new String(content, StandardCharsets.UTF_8).lines().toList();
    String[] head = lines.get(0).split(" ", -1);
    if (!head[0].equals(VERSION)) {
      return Optional.empty();
    }
    Map<TopicIdPartition, Replica> replicas = new HashMap<>();
    for (String line : lines.subList(1, lines.size())) {
      String[] words = line.split(" ", -1);
      State state = State.valueOf(words[words.length > 6 ? 6 : 3]);
      replicas.put(
          new TopicIdPartition(UUID.fromString(words[0]), words[1], Integer.parseInt(words[2])),
          new Replica(state, Long.parseLong(words[4]), Integer.parseInt(words[5])));
    }
    return Optional.of(
        new RunFile(
            Integer.parseInt(head[1]),
            new BrokerRun(UUID.fromString(head[2]), Long.parseLong(head[3])),
            Optional.of(head[4]).filter(id -> !id.equals(UNKNOWN)),
            Integer.parseInt(head[5]),
            replicas));
  }

  /** Replaces the file durably. Blocks. */
  public void write(Disk disk, Name name) throws IOException {
    StringBuilder text = new StringBuilder();
    line(
        text,
        VERSION,
        brokerId,
        run.incarnationId(),
        run.epoch(),
        bootId.orElse(UNKNOWN),
        directories);
    replicas.forEach((id, replica) -> line(text, id, replica));
    disk.replace(
        name.toString(),
        Stamp.text(NO_OWNER, name.toString(), text.toString().getBytes(StandardCharsets.UTF_8)));
  }

  private static void line(StringBuilder text, TopicIdPartition id, Replica replica) {
    boolean isJournaled = replica.state() == State.JOURNALED;
    line(
        text,
        id.topicId(),
        id.topic(),
        id.partition(),
        isJournaled ? State.CACHED : replica.state(),
        replica.offset(),
        replica.lastEpoch() + (isJournaled ? " " + State.JOURNALED : ""));
  }

  private static void line(StringBuilder text, Object... words) {
    for (Object word : words) {
      text.append(word).append(' ');
    }
    text.setCharAt(text.length() - 1, '\n');
  }
}
