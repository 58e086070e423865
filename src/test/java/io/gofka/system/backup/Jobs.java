package io.gofka.system.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.mirror.Side;
import io.gofka.system.process.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** A topic and its share group, which has the default settings: it begins at the topic's end. */
final class Jobs {
  static final String NAME = "jobs";
  static final List<String> WAITING = KafkaClients.values("job ", 500);

  private static final TopicPartition PARTITION = new TopicPartition(NAME, 0);

  private Jobs() {}

  /** Leaves a group that has finished some jobs, and for which the {@link #WAITING} jobs wait. */
  static void create(Side cluster) throws Exception {
    cluster.createTopic(NAME, 1, Map.of());
    assertEquals(List.of(), workOff(cluster, "early job "));
    KafkaClients.send(cluster.bootstrap(), PARTITION, WAITING);
  }

  /** Returns the waiting jobs that a new worker gets. */
  static List<String> workOff(Side cluster) {
    return workOff(cluster, "late job ");
  }

  /**
   * Adds jobs until the worker gets such a job, which shows that no older job waits. Returns the
   * older jobs when all jobs are finished.
   */
  private static List<String> workOff(Side cluster, String prefix) {
    List<String> added = new ArrayList<>();
    List<String> done = new ArrayList<>();
    try (var producer = cluster.producer(Map.of());
        var worker = ShareQueue.subscribe(cluster.bootstrap(), NAME, Map.of())) {
      Await.until(
          "the worker gets a new job",
          () -> {
            if (done.stream().noneMatch(job -> job.startsWith(prefix))) {
              added.add(prefix + added.size());
              KafkaClients.send(producer, PARTITION, List.of(added.get(added.size() - 1)));
            }
            worker.poll(ShareQueue.POLL).forEach(job -> done.add(job.value()));
            return done.contains(added.get(added.size() - 1));
          });
      assertEquals(Optional.empty(), ShareQueue.commit(worker));
    }
    return done.stream().filter(job -> !job.startsWith(prefix)).toList();
  }
}
