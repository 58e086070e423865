package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateFormat;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.state.TimedState;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;

/**
 * The right side of a {@link ForeignKeyJoin}: answers each request, and tells each change of a row
 * to the row's subscribers.
 *
 * <p>A step answers one page of subscribers. If more are left, it stores a cursor: an entry of the
 * kind {@link EntryKind#STATE} under the foreign key, with the change's timestamp, the next
 * subscriber and the change's headers. Later pages have the row as it is then, so they are right
 * whenever they run.
 */
final class Subscriptions<K, F, T>
    implements Operator.WithSecond<F, byte[], Update<T>>, Operator.Paged {
  private static final int PAGE_BYTES = 64 << 10;
  private static final int ANSWER_OVERHEAD_BYTES = 128;

  private final OperatorContext context;
  private final TimedState state;
  private final Codec<K> leftKeyCodec;
  private final TableView<F, ?, T> right;
  private final Codec<T> rightCodec;

  /** The keys of all cursors, and of some that are deleted or undone. */
  private final Deque<TimedKey> cursors = new ArrayDeque<>();

  Subscriptions(
      OperatorContext context,
      Codec<K> leftKeyCodec,
      TableView<F, ?, T> right,
      Codec<T> rightCodec) {
    this.context = context;
    this.state = context.timedState();
    this.leftKeyCodec = leftKeyCodec;
    this.right = right;
    this.rightCodec = rightCodec;
    state.scan(StateFormat.TIMED.allRows()).forEach(cursor -> cursors.add(cursor.key()));
  }

  @Override
  public void onRecord(Element<F, byte[]> request) {
    byte[] leftKey = Arrays.copyOfRange(request.value(), 1, request.value().length);
    TimedKey subscription =
        TimedKey.of(EntryKind.SUBSCRIPTION, request.key().bytes(right.keyCodec()), leftKey);
    if (request.value()[0] == ForeignKeyJoin.UNSUBSCRIBE) {
      state.delete(subscription);
      return;
    }
    context.ifGivenUp(
        () -> {
          subscribe(subscription);
          answer(request, subscription, null); // Or the left row would keep its former partner.
        });
    subscribe(subscription);
    answer(request, subscription, rowOf(request.key()));
  }

  private void subscribe(TimedKey subscription) {
    if (state.get(subscription) == null) {
      state.put(subscription, new byte[0], true);
    }
  }

  @Override
  public void dropResults(Element<F, ?> change) {
    onSecond(change.with(new Update<>(null, null)));
  }

  @Override
  public void onSecond(Element<F, Update<T>> change) {
    TimedKey cursor = TimedKey.of(EntryKind.STATE, change.key().bytes(right.keyCodec()));
    if (answerPage(change.with(change.value().after()), cursor, new byte[0])) {
      cursors.add(cursor);
    }
  }

  @Override
  public Optional<TimedEntry> nextPage() {
    for (; !cursors.isEmpty(); cursors.removeFirst()) {
      byte[] value = state.get(cursors.getFirst());
      if (value != null) {
        return Optional.of(new TimedEntry(cursors.getFirst(), value));
      }
    }
    return Optional.empty();
  }

  @Override
  public void onPage(TimedEntry cursor) {
    ByteBuffer in = ByteBuffer.wrap(cursor.value());
    long timestampMs = in.getLong();
    byte[] firstSubscriber = Fields.bytes(in);
    Datum<F> key = Datum.stored(cursor.key().key(), right.keyCodec());
    if (!answerPage(
        new Element<>(key, rowOf(key), timestampMs, Fields.headers(in)),
        cursor.key(),
        firstSubscriber)) {
      state.delete(cursor.key());
    }
  }

  /** Time waits for the last page, so that no answer is late. */
  @Override
  public long timePassedOn(long timeMs) {
    return nextPage()
        .map(cursor -> Math.min(timeMs, ByteBuffer.wrap(cursor.value()).getLong()))
        .orElse(timeMs);
  }

  /** Returns whether subscribers are left; the cursor is stored then. */
  private boolean answerPage(Element<F, Datum<T>> row, TimedKey cursor, byte[] firstSubscriber) {
    KeyRange rest =
        KeyRange.of(
            TimedKey.of(EntryKind.SUBSCRIPTION, cursor.key(), firstSubscriber).bytes(),
            cursor.as(EntryKind.SUBSCRIPTION).bytes().endOfPrefix());
    byte[] headers = new Fields.Writer().headers(row.headers()).done();
    long bytes = 0;
    for (TimedEntry subscription : state.scan(rest)) {
      byte[] subscriber = subscription.key().rest();
      if (bytes >= PAGE_BYTES) {
        byte[] value =
            new Fields.Writer().number(row.timestampMs()).bytes(subscriber).rest(headers).done();
        state.put(cursor, value, state.get(cursor) == null);
        return true;
      }
      bytes += answer(row, subscription.key(), row.value());
      bytes += ANSWER_OVERHEAD_BYTES + subscriber.length + headers.length;
    }
    return false;
  }

  private Datum<T> rowOf(Datum<F> key) {
    return Datum.of(right.row(context, key), rightCodec);
  }

  /** Returns the answer's size. */
  private int answer(Element<F, ?> cause, TimedKey subscription, Datum<T> row) {
    byte[] answer = new Fields.Writer().bytes(subscription.key()).bytes(Datum.bytesOf(row)).done();
    context.emit(cause.with(Datum.stored(subscription.rest(), leftKeyCodec), answer));
    return answer.length;
  }
}
