package io.gofka.streams.operator;

import io.gofka.client.value.TypedTopic;
import java.util.function.IntSupplier;

/** Writes records to a repartition topic, each in its {@link Envelope}. */
public final class Repartitioning {
  private Repartitioning() {}

  public static <K, V> void value(
      OperatorContext context, TypedTopic<K, V> topic, Element<K, V> record) {
    write(context, topic, record, null, Datum.encode(record.value(), topic.value()));
  }

  /** Only the row as it is now. */
  public static <K, V> void row(
      OperatorContext context, TypedTopic<K, V> topic, Element<K, Update<V>> record) {
    write(context, topic, record, null, Datum.bytesOf(record.value().after()));
  }

  public static <K, V> void change(
      OperatorContext context, TypedTopic<K, V> topic, Element<K, Update<V>> record) {
    write(
        context,
        topic,
        record,
        Datum.bytesOf(record.value().before()),
        Datum.bytesOf(record.value().after()));
  }

  private static <K> void write(
      OperatorContext context,
      TypedTopic<K, ?> topic,
      Element<K, ?> record,
      byte[] before,
      byte[] after) {
    IntSupplier size =
        () -> Fields.sizeOf(record.headers(), Datum.bytesOf(record.key()), before, after);
    context.repartition(
        topic,
        record.key(),
        new Envelope.Data(
            record.timestampMs(), before, after, context.originToStore(topic.name(), size)),
        record.headers());
  }
}
