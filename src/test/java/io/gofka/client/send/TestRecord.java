package io.gofka.client.send;

import io.gofka.client.SentRecord;
import io.gofka.client.connection.UserContext;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import java.util.List;
import java.util.Optional;

/** A record for tests of the cores, which only the test answers. */
final class TestRecord extends QueuedRecord {
  static final int ANY_PARTITION = -1;

  final int id;

  TestRecord(int id, String topic, int partition, int bytes) {
    this(
        id,
        new EncodedRecord(topic, null, new byte[bytes], List.of(), partition, Optional.empty(), 0));
  }

  TestRecord(int id, EncodedRecord content) {
    super(content);
    this.id = id;
  }

  @Override
  UserContext context() {
    return null;
  }

  @Override
  void succeed(SentRecord sent) {
    throw new UnsupportedOperationException();
  }

  @Override
  void fail(Throwable cause) {
    throw new UnsupportedOperationException();
  }

  @Override
  public String toString() {
    return "record " + id;
  }
}
