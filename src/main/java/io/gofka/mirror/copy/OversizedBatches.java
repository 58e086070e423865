package io.gofka.mirror.copy;

import io.gofka.client.connection.ClientException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.CopyStep.Fetch;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Finds the partition whose next batch makes a source broker's answer too large, and keeps it out
 * of the other partitions' fetches. Such an answer isn't read, so it names no partition: the search
 * repeats the fetch for halves of the request, and discards the records. Every other partition then
 * goes on as after any broken connection. Confined to one event loop.
 */
final class OversizedBatches {
  /** How often a partition with an oversized batch is fetched again. */
  static final long RETRY_MS = 5_000;

  private record Held(PendingStep pending, long sinceMs) {}

  private final Function<List<PendingStep>, Future<Map<TopicPartition, PartitionData>>> fetcher;
  private final Deque<List<PendingStep>> suspects = new ArrayDeque<>();
  private final Deque<Held> held = new ArrayDeque<>();
  private boolean isFetching;

  /**
   * @param fetcher uses a connection of its own, because each oversized answer closes it
   */
  OversizedBatches(
      Function<List<PendingStep>, Future<Map<TopicPartition, PartitionData>>> fetcher) {
    this.fetcher = fetcher;
  }

  /** Takes over the steps of a failed fetch. For another cause than the size, they fail. */
  void onFailed(List<PendingStep> steps, Throwable cause, long nowMs) {
    if (!(cause instanceof ClientException failure && failure.isAnswerTooLarge())) {
      steps.forEach(pending -> pending.fail(cause));
    } else if (steps.size() > 1) {
      suspects.addFirst(steps.subList(steps.size() / 2, steps.size()));
      suspects.addFirst(steps.subList(0, steps.size() / 2));
    } else {
      PendingStep found = steps.get(0);
      String sentences =
          "The batch at offset %s of partition %s is too large (%s). Add this size as fetch.max.bytes to the file of --source-config, and run `gofka mirror set` with it. Brokers need several times as much heap.";
      found
          .rules()
          .onHeldBack(
              sentences.formatted(offset(found), found.id().partition(), cause.getMessage()));
      held.add(new Held(found, nowMs));
      suspects.forEach(OversizedBatches::release);
      suspects.clear();
    }
  }

  boolean isIdle() {
    return !isFetching && suspects.isEmpty() && held.isEmpty();
  }

  void maybeFetch(long nowMs) {
    held.removeIf(each -> !each.pending.rules().awaits(each.pending.step()));
    boolean isRetryDue = !held.isEmpty() && nowMs - held.peek().sinceMs >= RETRY_MS;
    if (isFetching || (suspects.isEmpty() && !isRetryDue)) {
      return;
    }
    List<PendingStep> steps =
        suspects.isEmpty() ? List.of(held.remove().pending) : suspects.remove();
    isFetching = true;
    fetcher
        .apply(steps)
        .onSuccess(answers -> onAnswers(steps, answers))
        .onFailure(cause -> onFailed(steps, cause, nowMs))
        .onComplete(result -> isFetching = false);
  }

  /** Only the first batch of an answer can exceed the limit, so it may hide an oversized batch. */
  private void onAnswers(List<PendingStep> steps, Map<TopicPartition, PartitionData> answers) {
    List<PendingStep> undecided = new ArrayList<>();
    List<PendingStep> cleared = new ArrayList<>();
    for (PendingStep pending : steps) {
      (withholdsBatch(answers.get(pending.atSource()), offset(pending)) ? undecided : cleared)
          .add(pending);
    }
    release(cleared.isEmpty() ? undecided : cleared);
    if (!cleared.isEmpty() && !undecided.isEmpty()) {
      suspects.addLast(undecided);
    }
  }

  private static boolean withholdsBatch(PartitionData answer, long offset) {
    return answer != null
        && answer.errorCode() == ErrorCode.NONE.code()
        && offset < answer.highWatermark()
        && SourceBatches.of(SourceSteps.records(answer), offset, answer.highWatermark())
            .whole()
            .isEmpty();
  }

  private static long offset(PendingStep pending) {
    return ((Fetch) pending.step()).offset();
  }

  /** Without a cause, so that the status doesn't show their topics as paused. */
  private static void release(List<PendingStep> steps) {
    steps.forEach(pending -> pending.fail(""));
  }
}
