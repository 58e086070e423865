package io.gofka.bench.mixed;

import java.util.SplittableRandom;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A record of about 1 KB whose content follows from its place, so that a reader can check it
 * without a copy. The key is the number.
 *
 * @param number counts the readable records of the partition from 0
 */
record Numbered(String topic, int partition, long number) {
  /** Of every topic of the load. */
  static final int PARTITIONS = 6;

  /** The JSON Schema of the values. */
  static final String SCHEMA =
      """
      {"type": "object", "required": ["number", "text"],
       "properties": {"number": {"type": "integer"}, "text": {"type": "string"}}}
      """;

  /** The magic byte and the id of a registry's first schema. */
  static final String SCHEMA_ID = "\0\0\0\0\1";

  /** Fails unless a writer has numbered the record, and the record is unchanged. */
  static Numbered of(ConsumerRecord<String, String> record) {
    String key = String.valueOf(record.key());
    if (key.isEmpty() || !key.chars().allMatch(Character::isDigit)) {
      throw new AssertionError(placeOf(record) + " must not be readable; its key is " + key);
    }
    var numbered = new Numbered(record.topic(), record.partition(), Long.parseLong(key));
    if (!numbered.value().equals(record.value())) {
      throw new AssertionError(placeOf(record) + " has a changed value: " + record.value());
    }
    return numbered;
  }

  static String placeOf(ConsumerRecord<?, ?> record) {
    return record.topic() + "-" + record.partition() + " at offset " + record.offset();
  }

  String value() {
    long seed = (number * PARTITIONS + partition) * 31 + topic.hashCode();
    String text = Long.toHexString(new SplittableRandom(seed).nextLong()).repeat(60);
    return SCHEMA_ID + "{\"number\":" + number + ",\"text\":\"" + text + "\"}";
  }

  ProducerRecord<String, String> toRecord() {
    return new ProducerRecord<>(topic, partition, Long.toString(number), value());
  }
}
