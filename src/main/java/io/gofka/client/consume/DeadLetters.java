package io.gofka.client.consume;

import io.gofka.client.Codec;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.consume.order.Task;
import io.gofka.client.observe.Tracer;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.Loggers;
import io.smallrye.mutiny.Uni;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;

/**
 * Sends records that are given up to their topic, each as a {@link DeadLetter}. Such a record is
 * done only once its copy is stored.
 */
final class DeadLetters implements Handlers {
  private static final Logger LOG = Loggers.of(DeadLetters.class);

  /** Stores a letter, and turns the failure of that by a function. */
  @FunctionalInterface
  interface Store {
    Uni<?> send(NewRecord letter, UnaryOperator<Throwable> explain);
  }

  private final Store store;
  private final Tracer tracer;
  private final Topic<byte[], byte[]> topic;
  private final Consumer<Outcome> outcomes;

  DeadLetters(Store store, String topic, Consumer<Outcome> outcomes, Tracer tracer) {
    this.tracer = tracer;
    this.store = store;
    this.topic = Topic.of(topic, Codec.bytes(), Codec.bytes());
    this.outcomes = outcomes;
  }

  /** Letters are sent by the client's producer. */
  static Store directly(ClusterAccess cluster) {
    return (letter, explain) -> cluster.send(letter).onFailure().transform(explain);
  }

  /** Letters are part of the transaction that commits the offsets of their records. */
  static Store inTransactions(ConsumerShell shell) {
    return (letter, explain) ->
        shell.transactionCalls().run(tx -> tx.send(letter).onFailure().transform(explain));
  }

  @Override
  public void begin(Task task) {
    Uni.createFrom()
        .deferred(() -> tracer.carriedBy(task.stored(0).headers()).around(() -> store(task)))
        .subscribe()
        .with(
            sent -> outcomes.accept(new Outcome(task, 1, Optional.empty())),
            failure -> outcomes.accept(new Outcome(task, 0, Optional.of(failure))));
  }

  private Uni<?> store(Task task) {
    StoredRecord record = task.stored(0);
    DeadLetter letter = new DeadLetter(record, task.givenUpFor());
    if (letter.hasBeenIn(topic.name())) {
      LOG.warn(
          "{}-{}@{} isn't sent to {} after all: it has been there, and would go round in a circle",
          record.topic(),
          record.partition(),
          record.offset(),
          topic.name());
      return Uni.createFrom().voidItem();
    }
    return store.send(letter.to(topic, task.tooLargeLetters()), this::notStored);
  }

  private IllegalStateException notStored(Throwable failure) {
    return new IllegalStateException(
        "the dead letter can't be stored in " + topic.name() + ": " + failure.getMessage(),
        failure);
  }
}
