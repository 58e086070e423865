package io.gofka.client.send;

import io.gofka.client.SentRecord;
import io.gofka.client.connection.UserContext;
import io.gofka.client.observe.Span;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Sends a list of records with one answer. The list may be larger than the buffer: the rest follows
 * when there is room. Confined to the client's event loop.
 */
final class ListSend {
  /** Room for which the rest waits, unless the buffer is empty before. */
  private static final long RESUME_BYTES = 1024 * 1024;

  private final ProducerShell shell;
  private final Consumer<QueuedRecord> target;
  private final Iterator<EncodedRecord> rest;
  private final Map<TopicPartition, Long> lastOffsets = new HashMap<>();
  private final Promise<Map<TopicPartition, Long>> stored = Promise.promise();
  private int unanswered;
  private SentRecord latest;

  private ListSend(
      ProducerShell shell, List<EncodedRecord> records, Consumer<QueuedRecord> target) {
    this.shell = shell;
    this.target = target;
    this.rest = records.iterator();
    this.unanswered = records.size();
  }

  /**
   * Fails with the first record that fails.
   *
   * @param target takes each record, or refuses it
   */
  static Future<Map<TopicPartition, Long>> send(
      ProducerShell shell, List<EncodedRecord> records, Consumer<QueuedRecord> target) {
    if (records.isEmpty()) {
      return Future.succeededFuture(Map.of());
    }
    ListSend send = new ListSend(shell, records, target);
    send.fillBuffer();
    return send.stored.future();
  }

  private void fillBuffer() {
    while (rest.hasNext() && !stored.future().isComplete()) {
      if (shell.freeBytes() <= 0) {
        shell.whenRoom(RESUME_BYTES, this::fillBuffer);
        return;
      }
      target.accept(new Item(rest.next()));
    }
  }

  /** Answers come batch by batch, and those of a partition in their order. */
  private void onStored(SentRecord sent) {
    if (latest != null
        && (latest.partition() != sent.partition() || !latest.topic().equals(sent.topic()))) {
      keepOffset(latest);
    }
    latest = sent;
    if (--unanswered == 0) {
      keepOffset(sent);
      stored.complete(lastOffsets);
    }
  }

  private void keepOffset(SentRecord sent) {
    lastOffsets.put(new TopicPartition(sent.topic(), sent.partition()), sent.offset());
  }

  private final class Item extends QueuedRecord {
    Item(EncodedRecord content) {
      super(content);
      observe(shell.observer().send(content.topic(), Span.NONE), Span.NONE);
    }

    @Override
    UserContext context() {
      return shell.loopContext();
    }

    @Override
    void succeed(SentRecord sent) {
      onStored(sent);
    }

    @Override
    void fail(Throwable cause) {
      stored.tryFail(cause);
    }
  }
}
