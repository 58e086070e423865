package io.gofka.streams.operator;

import java.util.Optional;

/**
 * Passes the records of a user's topic to its table first, and then to its stream.
 *
 * @param keepsTombstones whether the stream has optional values
 */
public record TopicReader<K, V>(
    OperatorContext context, int tableOutput, int streamOutput, boolean keepsTombstones)
    implements Operator<K, Update<V>> {
  @Override
  public void onRecord(Element<K, Update<V>> record) {
    context.emit(tableOutput, record);
    if (context.isUsed(tableOutput)) {
      context.ifGivenUp(() -> context.emit(tableOutput, record));
    }
    V value = Datum.valueOf(record.value().after());
    if (keepsTombstones) {
      context.emit(streamOutput, record.with(Optional.ofNullable(value)));
    } else if (value != null) {
      context.emit(streamOutput, record.with(value));
    }
  }
}
