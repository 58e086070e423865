package io.gofka.client.send;

import io.gofka.client.NewRecord;
import io.gofka.client.SentRecord;
import io.gofka.client.connection.UserContext;
import io.gofka.client.observe.Span;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.internals.NettyPlatform;
import io.smallrye.mutiny.helpers.Subscriptions;
import io.smallrye.mutiny.subscription.ContextSupport;
import io.smallrye.mutiny.subscription.MultiSubscriber;
import java.util.Queue;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * One subscription to {@link SendAllMulti}: takes records from the stream while the buffer has
 * room, and passes on the answers in the order of the stream.
 *
 * <p>Records come on any thread, one after the other. Everything else happens on the context of the
 * subscriber.
 */
final class StreamedSends implements MultiSubscriber<NewRecord>, Subscription {
  /** Records that are taken while the subscriber hasn't asked for their answers yet, or waits. */
  static final int MAX_AHEAD = 16 * 1024;

  private static final int MAX_REQUEST = 256;

  /** Near {@link #MAX_AHEAD}, answers must make room for so many records before more are taken. */
  static final int MIN_REQUEST = MAX_REQUEST / 2;

  private final ProducerShell shell;
  private final Consumer<QueuedRecord> target;
  private final MultiSubscriber<? super SentRecord> subscriber;
  private final UserContext context;
  private final Span caller;
  private final AtomicLong wanted = new AtomicLong();

  private Subscription records;
  // Requested from the stream, but not here yet.
  private final AtomicInteger outstanding = new AtomicInteger();
  private final Queue<Item> order = NettyPlatform.newMpscQueue();
  private final AtomicLong taken = new AtomicLong();
  private volatile int largestBytes;
  private volatile boolean ended;
  private Throwable failure;

  private long answered;
  private volatile boolean finished;
  private boolean failing;
  private boolean waitsForRoom;
  private boolean advancing;
  private boolean again;

  StreamedSends(
      ProducerShell shell,
      Consumer<QueuedRecord> target,
      MultiSubscriber<? super SentRecord> subscriber) {
    this.target = target;
    this.shell = shell;
    this.subscriber = subscriber;
    this.caller =
        shell
            .observer()
            .tracer()
            .current(
                subscriber instanceof ContextSupport has
                    ? has::context
                    : io.smallrye.mutiny.Context::empty);
    this.context = shell.callersContext();
  }

  // ---- The stream

  @Override
  public void onSubscribe(Subscription subscription) {
    records = subscription;
    subscriber.onSubscribe(this);
  }

  @Override
  public void onItem(NewRecord record) {
    if (finished || ended) {
      return;
    }
    Item item;
    try {
      item = shell.encode(RecordToSend.of(record), caller, Item::new);
    } catch (RuntimeException unusable) {
      records.cancel();
      onFailure(unusable);
      return;
    }
    order.add(item);
    taken.setRelease(taken.getPlain() + 1);
    if (item.heldBytes() > largestBytes) { // Writing a volatile field is slow.
      largestBytes = item.heldBytes();
    }
    target.accept(item);
    if (outstanding.decrementAndGet() == 0) {
      shell.deliver(context, this::advance);
    }
  }

  @Override
  public void onFailure(Throwable cause) {
    failure = cause;
    onCompletion();
  }

  @Override
  public void onCompletion() {
    ended = true;
    shell.deliver(context, this::advance);
  }

  // ---- The subscriber

  @Override
  public void request(long count) {
    if (count <= 0) {
      cancel();
      subscriber.onFailure(Subscriptions.getInvalidRequestException());
      return;
    }
    Subscriptions.add(wanted, count);
    shell.deliver(context, this::advance);
  }

  @Override
  public void cancel() {
    finished = true;
    records.cancel();
  }

  /** Passes on what is answered, and takes more. */
  private void advance() {
    again = true;
    if (advancing) { // Called by the subscriber or the stream, from below.
      return;
    }
    advancing = true;
    try {
      while (again && !finished) {
        again = false;
        passOn();
        if (!finished) {
          takeMore();
        }
      }
    } catch (RuntimeException | Error mistake) {
      cancel(); // A subscriber that throws gets nothing more.
      throw mistake;
    } finally {
      advancing = false;
    }
  }

  private void passOn() {
    boolean last = ended; // Before the queue is read, so that nothing can come after it.
    for (Item next = order.peek(); next != null && next.isAnswered(); next = order.peek()) {
      if (next.failure != null) {
        finish(next.failure);
        return;
      }
      if (answered == wanted.get()) {
        return;
      }
      order.remove();
      answered++;
      subscriber.onItem(next.sent);
      if (finished) {
        return;
      }
    }
    if (last && order.isEmpty()) {
      finish(failure);
    }
  }

  private void finish(Throwable cause) {
    finished = true;
    if (cause == null) {
      subscriber.onCompletion();
    } else {
      records.cancel();
      subscriber.onFailure(cause);
    }
  }

  private void takeMore() {
    int coming = outstanding.get();
    long ahead = taken.get() - answered + coming;
    if (MAX_AHEAD - ahead < MIN_REQUEST
        || wanted.get() == 0
        || ended
        || failing
        || coming > MAX_REQUEST / 2) {
      return;
    }
    // The sizes of the next records are unknown: they may all be as large as the largest so far.
    long fit = largestBytes == 0 ? 1 : shell.freeBytes() / largestBytes;
    if (shell.isIdle()) {
      fit = Math.max(1, fit); // What is larger than the buffer has it for itself.
    }
    int count = (int) Math.min(Math.min(fit, MAX_REQUEST) - coming, MAX_AHEAD - ahead);
    if (count > 0) {
      outstanding.addAndGet(count);
      records.request(count);
    } else if (ahead == 0 && !waitsForRoom) { // No answer of this stream will call this again.
      waitsForRoom = true;
      shell.whenRoom(largestBytes, () -> shell.deliver(context, this::onRoom));
    }
  }

  private void onRoom() {
    waitsForRoom = false;
    advance();
  }

  /** A record of the stream, and its answer. */
  private final class Item extends QueuedRecord {
    private SentRecord sent;
    private Throwable failure;

    Item(EncodedRecord content) {
      super(content);
    }

    boolean isAnswered() {
      return sent != null || failure != null;
    }

    @Override
    UserContext context() {
      return context;
    }

    @Override
    void succeed(SentRecord answer) {
      sent = answer;
      advance();
    }

    @Override
    void fail(Throwable cause) {
      failure = cause;
      if (!failing) {
        failing = true;
        records.cancel(); // The answers before it are still passed on.
      }
      advance();
    }

    @Override
    void refuse(Throwable cause) {
      shell.deliver(context, () -> fail(cause));
    }
  }
}
