package io.gofka.client.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.send.Effect.Send;
import io.gofka.client.send.Effect.Stored;
import io.gofka.common.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The Produce requests for a backlog, with the default settings. */
class BacklogBudgetTest extends DrivenCore {
  private static final SendSettings DEFAULTS = SendSettings.defaults();

  private final List<Send> requests = new ArrayList<>();
  private final List<Integer> stored = new ArrayList<>();

  BacklogBudgetTest() {
    super(DEFAULTS);
  }

  private void addBacklog(int partitions, int records, int bytes) {
    warmUp(partitions);
    IntStream.range(0, records).forEach(i -> add(i % partitions, bytes));
  }

  private void sendAll(int roundTripMs, Function<Send, ErrorCode> answers) {
    for (List<Effect> effects = next(); !effects.isEmpty() || !core.isEmpty(); effects = next()) {
      nowMs += roundTripMs;
      for (Effect effect : effects) {
        if (effect instanceof Send send) {
          requests.add(send);
          answer(send, answers.apply(send));
        } else if (effect instanceof Stored done) {
          stored.addAll(ids(done.batch().records()));
        }
      }
    }
  }

  private int largest(ToIntFunction<Batch> size) {
    return requests.stream()
        .flatMap(send -> send.batches().stream())
        .mapToInt(size)
        .max()
        .orElseThrow();
  }

  private static int bytes(Send send) {
    return send.batches().stream().mapToInt(Batch::sizeInBytes).sum();
  }

  /** Batches of 16 KiB need 667 requests. */
  @Test
  void tenMegabytesNeedFewRequestsAndKeepTheirOrder() {
    addBacklog(1, 10_000, 1_024);
    sendAll(10, send -> ErrorCode.NONE);

    assertEquals(IntStream.rangeClosed(1, 10_000).boxed().toList(), stored);
    assertTrue(requests.size() <= 56, requests.size() + " requests");
    assertTrue(largest(Batch::sizeInBytes) <= MergeLimit.MAX_BYTES);
  }

  @Test
  void requestsStayWithinMaxRequestSize() {
    addBacklog(10, 10_000, 1_024);
    sendAll(10, send -> ErrorCode.NONE);

    requests.forEach(send -> assertTrue(bytes(send) <= DEFAULTS.maxRequestBytes()));
  }

  @Test
  void smallRecordsAreLimitedByTheirNumber() {
    addBacklog(1, 10_000, 100);
    sendAll(10, send -> ErrorCode.NONE);

    assertTrue(largest(Batch::count) <= MergeLimit.MAX_RECORDS);
  }

  @Test
  void slowNetworkGetsNoLargerBatches() {
    addBacklog(1, 1_000, 1_024);
    sendAll(MergeLimit.QUICK_MS + 1, send -> ErrorCode.NONE);

    assertTrue(largest(Batch::sizeInBytes) <= DEFAULTS.batchBytes());
  }

  @Test
  void lowMaxMessageBytesRefusesOnlyTheFirstMergedBatches() {
    addBacklog(1, 2_000, 1_024);
    sendAll(10, send -> bytes(send) > 40_000 ? ErrorCode.MESSAGE_TOO_LARGE : ErrorCode.NONE);

    assertEquals(IntStream.rangeClosed(1, 2_000).boxed().toList(), stored);
    assertEquals(
        PartitionQueue.MAX_IN_FLIGHT,
        requests.stream().filter(send -> bytes(send) > 40_000).count());
  }
}
