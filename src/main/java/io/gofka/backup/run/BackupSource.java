package io.gofka.backup.run;

import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.SourceLogs;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.SourceReader;
import io.gofka.mirror.plan.SourceView;
import io.gofka.protocol.message.HoldCommitsRequest;
import io.gofka.protocol.message.HoldCommitsResponse;
import io.gofka.tools.admin.TopicListing;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** The cluster that a round reads, and the event loop of its client. Calls block. */
public interface BackupSource extends Clock {
  /** Topics that aren't promoted yet, by whether a restore or a mirror writes them. */
  record ReadOnlyTopics(Set<String> restoring, Set<String> mirrored) {
    public static final ReadOnlyTopics NONE = new ReadOnlyTopics(Set.of(), Set.of());
  }

  /** As any broker knows them. */
  TopicListing topics();

  /** As each running broker knows them, without the brokers that don't answer. */
  List<TopicListing> topicsOfEachBroker();

  /** A failure if the user may not ask. */
  Listing<ReadOnlyTopics> readOnlyTopics();

  /** See {@link SourceReader#read(List)}. */
  Listing<SourceView> read(List<SourceReader.Copied> earlier);

  /** With their committed offsets, without the offsets of open transactions. */
  Listing<Map<String, GroupView>> groups();

  /** With their start offsets. */
  Listing<Map<String, GroupView>> shareGroups();

  Listing<Map<TopicPartition, Long>> highWatermarks(List<TopicPartition> partitions);

  Listing<Map<TopicPartition, Long>> lastStableOffsets(List<TopicPartition> partitions);

  /** The ids of the running brokers. */
  Set<Integer> brokers();

  /**
   * Asks these brokers at the same time, once. A broker that doesn't answer within {@code waitMs},
   * or lacks the request, has an error code in the result.
   */
  Map<Integer, HoldCommitsResponse> hold(
      Set<Integer> brokers, HoldCommitsRequest request, long waitMs);

  /** ACLs, quotas, user groups and groups' settings, as a cluster file. */
  SavedAccess clusterFile();

  /** Runs a task on the event loop, and waits for its result. */
  <T> T await(Supplier<Future<T>> task);

  /** Call it on the event loop. The round closes the logs at its end. */
  SourceLogs openLogs();

  /** Call it on the event loop, where it completes. */
  Future<Void> pause(long delayMs);

  /** Runs blocking work on another thread. Call it on the event loop, where it completes. */
  Future<Void> offload(Runnable work);
}
