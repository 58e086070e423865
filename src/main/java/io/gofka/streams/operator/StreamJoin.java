package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.state.TimedState;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Joins the records of two streams that have one key and are close in time. Each is stored until no
 * partner can come any more. Its first byte tells whether it has had one; the value follows.
 */
public final class StreamJoin<K, V, T, R> implements Operator.WithSecond<K, V, T> {
  private static final byte ALONE = 0;
  private static final byte JOINED = 1;

  /**
   * @param aheadMs how much later the partner of one of its records may be
   * @param reportsAlone whether a record without a partner has a result
   */
  private record Side<X>(EntryKind kind, Codec<X> codec, long aheadMs, boolean reportsAlone) {
    X valueOf(TimedEntry entry) {
      return Datum.decode(Arrays.copyOfRange(entry.value(), 1, entry.value().length), codec);
    }
  }

  private final OperatorContext context;
  private final TimedState state;
  private final Codec<K> keyCodec;
  private final Side<V> left;
  private final Side<T> right;
  private final Joiner<V, T, R> joiner;

  public StreamJoin(
      OperatorContext context,
      Codec<K> keyCodec,
      Codec<V> leftCodec,
      Codec<T> rightCodec,
      long beforeMs,
      long afterMs,
      Joiner<V, T, R> joiner) {
    this.context = context;
    this.state = context.timedState();
    this.keyCodec = keyCodec;
    this.left = new Side<>(EntryKind.LEFT, leftCodec, afterMs, joiner.keepsLeft());
    this.right = new Side<>(EntryKind.RIGHT, rightCodec, beforeMs, joiner.keepsRight());
    this.joiner = joiner;
  }

  @Override
  public void onRecord(Element<K, V> record) {
    join(record, left, right, joiner::apply);
  }

  @Override
  public void onSecond(Element<K, T> record) {
    join(record, right, left, (own, partner) -> joiner.apply(partner, own));
  }

  private <X, Y> void join(
      Element<K, X> record, Side<X> own, Side<Y> other, BiFunction<X, Y, R> function) {
    record.requireKey();
    long timestampMs = record.timestampMs();
    if (timestampMs < context.timeMs()) {
      context.countLate(record);
    }
    byte[] key = record.key().bytes(keyCodec);
    byte mark = ALONE;
    for (TimedEntry partner :
        state.scan(
            TimedKey.between(
                other.kind(), key, timestampMs - other.aheadMs(), timestampMs + own.aheadMs()))) {
      mark = JOINED;
      if (other.reportsAlone() && partner.value()[0] == ALONE) {
        byte[] joined = partner.value().clone();
        joined[0] = JOINED;
        state.put(partner.key(), joined, false);
      }
      R result = function.apply(record.value(), other.valueOf(partner));
      if (result != null) {
        context.emit(
            new Element<>(
                record.key(),
                result,
                Math.max(timestampMs, partner.key().timeMs()),
                record.headers()));
      }
    }
    byte[] value =
        new Fields.Writer()
            .rest(new byte[] {mark})
            .rest(Datum.encode(record.value(), own.codec()))
            .done();
    state.put(TimedKey.of(own.kind(), key, timestampMs, state.nextSequence()), value, true);
  }

  @Override
  public List<Expiry> expiries() {
    return List.of(
        expiry(left, value -> joiner.apply(value, null)),
        expiry(right, value -> joiner.apply(null, value)));
  }

  private <X> Expiry expiry(Side<X> side, Function<X, R> alone) {
    return new Expiry(
        side.kind(),
        side.aheadMs(),
        entry -> {
          R result =
              side.reportsAlone() && entry.value()[0] == ALONE
                  ? alone.apply(side.valueOf(entry))
                  : null;
          if (result != null) {
            context.emit(
                Element.byTime(
                    Datum.storedKey(entry.key().key(), keyCodec), result, entry.key().timeMs()));
          }
        });
  }

  /** A record without a partner comes with its own timestamp, when its wait is over. */
  @Override
  public long timePassedOn(long timeMs) {
    return Times.minus(
        timeMs,
        Math.max(
            left.reportsAlone() ? left.aheadMs() : 0, right.reportsAlone() ? right.aheadMs() : 0));
  }
}
