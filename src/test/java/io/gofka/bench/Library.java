package io.gofka.bench;

import java.util.function.LongConsumer;

/** A Kafka client for Java, used as its users would, with default settings except for the codec. */
interface Library extends AutoCloseable {
  /** Sends records without a key, the values in turn, and returns when all are acknowledged. */
  void produce(String topic, int records, byte[][] values);

  /** Reads so many records from the beginning of the topic, and passes each to the check. */
  void consume(String topic, int records, ReadCheck check);

  /**
   * Reads the topic's new records until the last one has come.
   *
   * @param onRecord gets the first eight bytes of each value
   * @return a call that waits for the last record
   */
  Runnable follow(String topic, int records, LongConsumer onRecord);

  /** Sends one record now, without waiting. */
  void send(String topic, byte[] value);

  @Override
  void close();

  /** Both, by their names on the command line. */
  static Library open(String name, String bootstrap, String codec) {
    return name.equals("gofka")
        ? new GofkaLibrary(bootstrap, codec)
        : new KafkaLibrary(bootstrap, codec);
  }
}
