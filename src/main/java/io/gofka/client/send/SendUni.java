package io.gofka.client.send;

import io.gofka.client.SentRecord;
import io.gofka.client.connection.UserContext;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.smallrye.mutiny.operators.AbstractUni;
import io.smallrye.mutiny.subscription.UniSubscriber;
import io.smallrye.mutiny.subscription.UniSubscription;
import java.util.function.Consumer;

/** Sends its record for each subscriber. A class of its own, because it is made for each record. */
final class SendUni extends AbstractUni<SentRecord> {
  private final ProducerShell shell;
  private final RecordToSend<?, ?> record;
  private final Consumer<QueuedRecord> target;
  private final ForgottenSends.Mark mark;

  /**
   * @param target takes the encoded record, or refuses it
   */
  SendUni(ProducerShell shell, RecordToSend<?, ?> record, Consumer<QueuedRecord> target) {
    this.target = target;
    this.shell = shell;
    this.record = record;
    this.mark = ForgottenSends.created(this, record);
  }

  @Override
  public void subscribe(UniSubscriber<? super SentRecord> subscriber) {
    mark.subscribed();
    Answer answer;
    try {
      answer =
          shell.encode(
              record,
              shell.observer().tracer().current(subscriber::context),
              content -> new Answer(content, shell.sendersContext(), subscriber));
    } catch (RuntimeException failure) {
      subscriber.onSubscribe(() -> {});
      subscriber.onFailure(failure);
      return;
    }
    subscriber.onSubscribe(answer);
    target.accept(answer);
  }

  /** The record on its way, and its subscriber. */
  private static final class Answer extends QueuedRecord implements UniSubscription {
    private final UserContext context;
    private final UniSubscriber<? super SentRecord> subscriber;
    private volatile boolean cancelled;

    Answer(
        EncodedRecord content, UserContext context, UniSubscriber<? super SentRecord> subscriber) {
      super(content);
      this.context = context;
      this.subscriber = subscriber;
    }

    @Override
    public void cancel() {
      cancelled = true; // The record can't be taken back.
    }

    @Override
    UserContext context() {
      return context;
    }

    @Override
    void succeed(SentRecord sent) {
      if (!cancelled) {
        subscriber.onItem(sent);
      }
    }

    @Override
    void fail(Throwable cause) {
      if (!cancelled) {
        subscriber.onFailure(cause);
      }
    }
  }
}
