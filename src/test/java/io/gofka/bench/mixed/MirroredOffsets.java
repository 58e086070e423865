package io.gofka.bench.mixed;

import io.gofka.system.process.Await;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Commits a group's offsets at the source, and checks that the mirror copies them. */
final class MirroredOffsets implements Work {
  private static final String GROUP = Clients.PREFIX + "at-the-source";
  private static final int TURNS_BETWEEN_COMMITS = 10;

  private final AdminCalls source;
  private final AdminCalls target;
  private final Written written;
  private final Map<TopicPartition, Long> committed = new HashMap<>();

  MirroredOffsets(AdminCalls source, AdminCalls target, Written written) {
    this.source = source;
    this.target = target;
    this.written = written;
  }

  @Override
  public void turn(long number) {
    if (number % TURNS_BETWEEN_COMMITS == 0) {
      awaitCopy();
      written.partitions().forEach(it -> committed.put(it, written.lastOffset(it.partition()) + 1));
      source.commit(GROUP, committed);
    }
  }

  @Override
  public void finish() {
    awaitCopy();
  }

  private void awaitCopy() {
    Await.slowlyUntil(
        () -> "the mirror has copied " + committed + ", and not " + target.committed(GROUP),
        Clients.LIMIT,
        () -> target.committed(GROUP).equals(committed));
  }
}
