package io.gofka.streams.task;

import io.gofka.client.Codec;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.state.BatchedState;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.topology.Feed;
import io.gofka.streams.topology.Fill;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.TaskId;
import io.gofka.streams.topology.Upgrades;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The offsets up to which a {@link Fill}'s table has seen its inputs. An instance of an older
 * version takes the tasks back when the last new instance stops. Only these offsets show that it
 * has gone on without the table.
 *
 * <p>The entry has the key {@code offsets}, and a line {@code TOPIC OFFSET} for each input.
 */
public final class FillOffsets {
  private static final Bytes KEY = new Bytes(Codec.string().encode("offsets"));

  private FillOffsets() {}

  /**
   * The inputs that a task reads from their beginning, whatever is committed. Needs the restored
   * state.
   *
   * @throws GofkaException.Refused when a table has missed changes
   */
  public static List<TopicPartition> toReadAgain(
      TaskId task, TaskSetup setup, Map<TopicPartition, InputOffset> committed) {
    List<TopicPartition> again = new ArrayList<>();
    for (Fill fill : setup.layout().fills(task)) {
      byte[] seen =
          setup.store().state(new TopicPartition(fill.changelog(), task.partition())).get(KEY);
      for (Source<?, ?> source : fill.inputs()) {
        var input = new TopicPartition(source.topicName(), task.partition());
        if (seen == null && fill.readsTopicAgain()) {
          again.add(input);
        } else if (seen != null && hasMissed(source, committed.get(input), seen)) {
          throw Upgrades.missedChanges(
              setup.layout().topology().name(), fill.name(), fill.readsTopicAgain());
        }
      }
    }
    return again;
  }

  /** Whether a record of a fill's topic says that a feed has passed on its last row. */
  public static boolean completes(StoredRecord record, Feed<?, ?> feed) {
    return Arrays.equals(record.key(), new byte[] {(byte) feed.port()})
        && Arrays.equals(record.value(), new byte[] {Filling.COMPLETE});
  }

  private static boolean hasMissed(Source<?, ?> source, InputOffset committed, byte[] seen) {
    boolean isSetByTool = committed == null || !(source.isInternal() || committed.hasTime());
    return !isSetByTool
        && Codec.string()
            .decode(seen)
            .lines()
            .anyMatch(
                line ->
                    line.startsWith(source.topicName() + " ")
                        && !line.equals(line(source, committed)));
  }

  static void store(Fill fill, BatchedState state, Function<Source<?, ?>, InputOffset> offsets) {
    byte[] seen =
        Codec.string()
            .encode(
                fill.inputs().stream()
                    .map(source -> line(source, offsets.apply(source)))
                    .collect(Collectors.joining("\n")));
    if (!Arrays.equals(seen, state.get(KEY))) {
      state.put(KEY, seen, false);
    }
  }

  private static String line(Source<?, ?> source, InputOffset at) {
    return source.topicName() + " " + at.offset();
  }
}
