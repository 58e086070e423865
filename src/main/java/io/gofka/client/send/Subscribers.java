package io.gofka.client.send;

import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.VertxContext;
import io.gofka.client.observe.Span;
import io.gofka.common.Loggers;
import io.gofka.common.internals.Contexts;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.slf4j.Logger;

/** Brings answers to the contexts of the subscribers: one task for each batch and thread. */
final class Subscribers {
  private static final Logger LOG = Loggers.of(Subscribers.class);

  private final ClientLoop loop;

  Subscribers(ClientLoop loop) {
    this.loop = loop;
  }

  /** As {@link #tell(List, ObjIntConsumer)}. */
  void tell(Batch batch, ObjIntConsumer<QueuedRecord> answer) {
    List<QueuedRecord> records = batch.records();
    if (batch.commonContext().isPresent() && !loop.hasExecutor()) {
      loop.deliver(root(records.get(0)), () -> tellAll(records, answer));
    } else {
      tell(records, answer);
    }
  }

  /**
   * @param answer is called with each record and its place in the list
   */
  @SuppressWarnings("ReferenceEquality") // The very context.
  void tell(List<QueuedRecord> records, ObjIntConsumer<QueuedRecord> answer) {
    if (records.isEmpty()) {
      return;
    }
    if (loop.hasExecutor()) {
      for (int i = 0; i < records.size(); i++) {
        int place = i;
        loop.deliver(records.get(i).context(), () -> tellOne(records.get(place), place, answer));
      }
      return;
    }
    Context first = root(records.get(0));
    if (records.stream().allMatch(record -> root(record) == first)) {
      loop.deliver(first, () -> tellAll(records, answer));
      return;
    }
    var places = new IdentityHashMap<Context, List<Integer>>();
    for (int i = 0; i < records.size(); i++) {
      places.computeIfAbsent(root(records.get(i)), context -> new ArrayList<>()).add(i);
    }
    places.forEach(
        (context, own) ->
            loop.deliver(
                context, () -> own.forEach(place -> tellOne(records.get(place), place, answer))));
  }

  /** Many contexts may be duplicates of one, each for another request that a server handles. */
  private static Context root(QueuedRecord record) {
    return Contexts.root(((VertxContext) record.context()).context());
  }

  private static void tellAll(List<QueuedRecord> records, ObjIntConsumer<QueuedRecord> answer) {
    for (int i = 0; i < records.size(); i++) {
      tellOne(records.get(i), i, answer);
    }
  }

  @SuppressWarnings("ReferenceEquality") // The very context.
  private static void tellOne(QueuedRecord record, int place, ObjIntConsumer<QueuedRecord> answer) {
    Span.Scope span = record.caller().enter();
    try (span) {
      if (record.context() instanceof VertxContext own && root(record) != own.context()) {
        own.dispatch(() -> answer.accept(record, place));
      } else {
        answer.accept(record, place);
      }
    } catch (Throwable failure) { // Must not stop the answers to others.
      LOG.error("The subscriber of a send has failed", failure);
    }
    if (record.scope() != null) { // After the subscriber, who may send the next record.
      record.scope().onAnswered();
    }
  }
}
