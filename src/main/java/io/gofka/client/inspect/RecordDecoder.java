package io.gofka.client.inspect;

import io.gofka.client.KafkaRecord;

/** The one step that turns the bytes of keys and values into text. */
public record RecordDecoder(DataFormat keyFormat, DataFormat valueFormat) {
  public static final RecordDecoder AUTO = new RecordDecoder(DataFormat.AUTO, DataFormat.AUTO);

  public DecodedRecord decode(KafkaRecord<byte[], byte[]> record) {
    return new DecodedRecord(
        record, keyFormat.decode(record.key()), valueFormat.decode(record.value()));
  }
}
