package io.gofka.client.send;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Records whose codec waits for the id of a schema, and those that were sent to the same topic
 * after them. They are counted by the {@link Outbox}. Confined to the client's event loop.
 */
final class DraftRecords {
  private final Executor loop;
  private final Consumer<List<QueuedRecord>> onFinished;
  private final Map<String, Deque<QueuedRecord>> byTopic = new HashMap<>();

  /**
   * @param onFinished gets records in their order, when their codecs have finished or failed
   */
  DraftRecords(Executor loop, Consumer<List<QueuedRecord>> onFinished) {
    this.loop = loop;
    this.onFinished = onFinished;
  }

  /** Takes a record if it has to wait. */
  boolean hold(QueuedRecord record) {
    if (byTopic.isEmpty() && record.content().finished().isEmpty()) {
      return false;
    }
    String topic = record.content().topic();
    if (byTopic.containsKey(topic)) {
      return byTopic.get(topic).add(record);
    }
    if (record.content().finished().isEmpty()) {
      return false;
    }
    byTopic.put(topic, new ArrayDeque<>(List.of(record)));
    watch(topic, record);
    return true;
  }

  private void watch(String topic, QueuedRecord first) {
    var _ =
        first
            .content()
            .finished()
            .orElseThrow()
            .whenCompleteAsync((content, failure) -> release(topic, first), loop);
  }

  @SuppressWarnings("ReferenceEquality") // The very record.
  private void release(String topic, QueuedRecord first) {
    Deque<QueuedRecord> waiting = byTopic.get(topic);
    if (waiting == null || waiting.peek() != first) {
      return; // They were given up.
    }
    Deque<QueuedRecord> finished = new ArrayDeque<>();
    while (!waiting.isEmpty()
        && waiting.peek().content().finished().map(CompletableFuture::isDone).orElse(true)) {
      finished.add(waiting.remove());
    }
    if (waiting.isEmpty()) {
      byTopic.remove(topic);
    } else {
      watch(topic, waiting.peek());
    }
    onFinished.accept(List.copyOf(finished));
  }

  boolean isEmpty() {
    return byTopic.isEmpty();
  }

  List<QueuedRecord> removeAll() {
    List<QueuedRecord> all = byTopic.values().stream().flatMap(Deque::stream).toList();
    byTopic.clear();
    return all;
  }
}
