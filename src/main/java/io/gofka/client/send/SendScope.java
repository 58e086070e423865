package io.gofka.client.send;

import io.gofka.client.GofkaException;
import io.gofka.client.NewRecord;
import io.gofka.client.Sender;
import io.gofka.client.SentRecord;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The {@link Sender} for one piece of work inside a transaction. It counts the sends, so that the
 * work is complete only when all of them are stored. May be used from any thread.
 */
public final class SendScope implements Sender {
  private final ProducerShell shell;
  private final long transaction;
  private int unanswered;
  private boolean hasSent;
  private boolean isClosed;
  private Throwable failure;
  private Runnable whenAnswered;

  /**
   * @param transaction its number in this producer
   */
  SendScope(ProducerShell shell, long transaction) {
    this.shell = shell;
    this.transaction = transaction;
  }

  /**
   * Calls the work when subscribed, and waits for its {@code Uni} and then for its sends. Fails
   * when a send has failed, even if the work has recovered from that. Later sends are refused.
   */
  public <T> Uni<T> run(Function<Sender, ? extends Uni<? extends T>> work) {
    return Uni.createFrom()
        .<T>deferred(
            () -> Objects.requireNonNull(work.apply(this), "null was returned instead of a Uni"))
        .call(this::answered)
        .onTermination()
        .invoke(this::close);
  }

  private Uni<Void> answered() {
    return Uni.createFrom()
        .emitter(
            emitter ->
                closeThen(
                    () -> failure().ifPresentOrElse(emitter::fail, () -> emitter.complete(null))));
  }

  private void closeThen(Runnable then) {
    synchronized (this) {
      isClosed = true;
      if (unanswered > 0) {
        whenAnswered = then;
        return;
      }
    }
    then.run();
  }

  private synchronized void close() {
    isClosed = true;
  }

  /** Whether some of its records may be in the transaction. */
  public synchronized boolean hasSent() {
    return hasSent;
  }

  /** The failure of the first send that has failed. */
  public synchronized Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  @Override
  public Uni<SentRecord> send(NewRecord record) {
    return new SendUni(shell, RecordToSend.of(record), this::add)
        .onFailure(GofkaException.class)
        .invoke(this::onFailure);
  }

  @Override
  public Multi<SentRecord> sendAll(Multi<NewRecord> records) {
    return new SendAllMulti(shell, records, this::add)
        .onFailure(GofkaException.class)
        .invoke(this::onFailure);
  }

  /** As {@link Producer#sendList}. */
  public Future<Map<TopicPartition, Long>> sendList(List<EncodedRecord> records) {
    return ListSend.send(shell, records, this::add);
  }

  private void add(QueuedRecord record) {
    if (!count()) {
      var late =
          new IllegalStateException(
              "the Sender of a transaction is used after its work has ended: make the send part of"
                  + " the Uni that the work returns");
      record.observation().end(late);
      record.refuse(late);
      return;
    }
    record.belongTo(this);
    shell.add(record);
  }

  private synchronized boolean count() {
    if (!isClosed) {
      unanswered++;
      hasSent = true;
    }
    return !isClosed;
  }

  long transaction() {
    return transaction;
  }

  /** Called before {@link #onAnswered} for a record that is given up. */
  synchronized void onFailure(Throwable cause) {
    if (failure == null) {
      failure = cause;
    }
  }

  /** One of its records is stored, or given up. */
  void onAnswered() {
    Runnable then;
    synchronized (this) {
      then = --unanswered == 0 ? whenAnswered : null;
    }
    if (then != null) {
      then.run();
    }
  }
}
