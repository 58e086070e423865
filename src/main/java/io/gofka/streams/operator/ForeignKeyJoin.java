package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.client.value.TypedTopic;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Function;

/**
 * A join of tables by a foreign key, as three operators with a repartition topic between each two.
 *
 * <p>A left row subscribes to its foreign key. The task of that key answers each subscription, and
 * each change of its row. The left task drops an answer unless its row still has this foreign key.
 * No version is needed: the answers for one foreign key come in order.
 *
 * <p>A request has the foreign key as its key; its value is 1 to subscribe or 0 to unsubscribe, and
 * the left key. An answer has the left key; its value is the foreign key and the right row.
 */
public record ForeignKeyJoin<K, V, F, T, R>(
    TableView<K, ?, V> left,
    TableView<F, ?, T> right,
    Codec<T> rightCodec,
    Function<? super V, ? extends F> foreignKey,
    Joiner<V, T, R> joiner) {
  static final byte UNSUBSCRIBE = 0;
  private static final byte SUBSCRIBE = 1;

  private Datum<F> foreignKeyOf(V row) {
    return row == null ? null : Datum.key(foreignKey.apply(row), right.keyCodec());
  }

  /** Beside the left table. */
  public Operator<K, Update<V>> requests(OperatorContext context, TypedTopic<F, byte[]> topic) {
    return record -> {
      Datum<F> before = foreignKeyOf(Datum.valueOf(record.value().before()));
      Datum<F> after = foreignKeyOf(Datum.valueOf(record.value().after()));
      if (before != null && !Arrays.equals(before.bytes(), Datum.bytesOf(after))) {
        Repartitioning.value(
            context, topic, record.with(before, request(UNSUBSCRIBE, record.key())));
      }
      if (after != null) {
        Repartitioning.value(context, topic, record.with(after, request(SUBSCRIBE, record.key())));
      }
    };
  }

  private byte[] request(byte what, Datum<K> key) {
    return new Fields.Writer().rest(new byte[] {what}).rest(key.bytes(left.keyCodec())).done();
  }

  /** Beside the right table, which is its second input. */
  public Operator<F, byte[]> answers(OperatorContext context) {
    return new Subscriptions<>(context, left.keyCodec(), right, rightCodec);
  }

  /** Beside the left table, which is its second input. */
  public Operator<K, byte[]> results(OperatorContext context, TableView<K, R, R> result) {
    var rows = new StoredTable<>(context, result, 0);
    return new Operator.WithSecond<K, byte[], Update<V>>() {
      @Override
      public void onRecord(Element<K, byte[]> answer) {
        context.ifGivenUp(() -> onRecord(answer), () -> dropResults(answer));
        ByteBuffer in = ByteBuffer.wrap(answer.value());
        V row = left.row(context, answer.key());
        if (Arrays.equals(Fields.bytes(in), Datum.bytesOf(foreignKeyOf(row)))) {
          T partner = Datum.valueOf(Datum.stored(Fields.bytes(in), rightCodec));
          rows.row(answer.key()).set(joiner.apply(row, partner), answer);
        }
      }

      @Override
      public void dropResults(Element<K, ?> change) {
        rows.row(change.key()).set(null, change);
      }

      // A deleted row, and one without a foreign key, get no answer.
      @Override
      public void onSecond(Element<K, Update<V>> change) {
        V row = Datum.valueOf(change.value().after());
        if (foreignKeyOf(row) == null) {
          rows.row(change.key()).set(joiner.apply(row, null), change);
        }
      }
    };
  }
}
