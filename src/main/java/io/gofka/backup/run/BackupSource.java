package io.gofka.backup.run;

import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.SourceLogs;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.PlannedPromotion.End;
import io.gofka.mirror.plan.SourceReader;
import io.gofka.mirror.plan.SourceView;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** The cluster that a round reads, and the event loop of its client. Calls block. */
public interface BackupSource extends Clock {
  /** By name. An id is zero if the cluster doesn't tell it. */
  Map<String, UUID> topicIds();

  /** The topics of unfinished restores; a failure if the user may not ask. */
  Listing<Set<String>> restoringTopics();

  /** See {@link SourceReader#read(List)}. */
  Listing<SourceView> read(List<SourceReader.Copied> earlier);

  Listing<Map<TopicPartition, End>> ends(List<TopicPartition> partitions);

  /** ACLs, quotas, user groups and groups' settings, as a cluster file. */
  SavedAccess clusterFile();

  /** Runs a task on the event loop, and waits for its result. */
  <T> T await(Supplier<Future<T>> task);

  /** Call it on the event loop. */
  SourceLogs openLogs();

  /** Call it on the event loop, where it completes. */
  Future<Void> pause(long delayMs);

  /** Runs blocking work on another thread. Call it on the event loop, where it completes. */
  Future<Void> offload(Runnable work);
}
