package io.gofka.streams.instance;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.FillOffsets;
import io.gofka.streams.topology.Feed;
import io.gofka.streams.topology.Fill;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.TaskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Waits until fills are complete in all partitions, on whichever instances they run. */
final class FillWatch {
  private final Scope scope;
  private final ClusterAccess access;
  private final Readers readers;
  private final Runnable next;
  private int partitionsLeft;

  FillWatch(Scope scope, ClusterAccess access, Runnable next) {
    this.scope = scope;
    this.access = access;
    this.readers = new Readers(scope, access);
    this.next = next;
  }

  /** For the fills that get their rows from any of these topics. */
  void await(Layout layout, Set<String> inputs) {
    Map<TopicPartition, Fill> fills = new TreeMap<>();
    for (TaskId task : layout.tasks()) {
      layout.fills(task).stream()
          .filter(fill -> fill.inputs().stream().map(Source::topicName).anyMatch(inputs::contains))
          .forEach(fill -> fills.put(new TopicPartition(fill.changelog(), task.partition()), fill));
    }
    partitionsLeft = fills.size();
    fills.forEach(this::read);
    if (fills.isEmpty()) {
      next.run();
    }
  }

  private void read(TopicPartition partition, Fill fill) {
    Scope reading = scope.inner();
    List<Feed<?, ?>> open = new ArrayList<>(fill.feeds());
    Readers.Reader reader =
        new Readers.Reader() {
          @Override
          public void onFetched(Fetched answer) {
            answer
                .records()
                .forEach(record -> open.removeIf(feed -> FillOffsets.completes(record, feed)));
            // Without feeds, the first commit sets the offsets back, and they show the backlog.
            if (open.isEmpty() && !answer.records().isEmpty()) {
              reading.end();
              if (--partitionsLeft == 0) {
                next.run();
              }
            }
          }

          @Override
          public void onOutOfRange(long offset) {
            reading.end();
            read(partition, fill);
          }
        };
    scope.ask(
        () -> access.ends(List.of(partition)),
        ends -> readers.add(partition, ends.get(partition).logStartOffset(), reader, reading));
  }
}
