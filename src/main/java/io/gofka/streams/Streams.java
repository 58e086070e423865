package io.gofka.streams;

import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.streams.instance.Builder;
import io.gofka.streams.topology.Description;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;

/**
 * The description of an application: what it reads, keeps and writes. Each call on it, or on one of
 * its streams and tables, adds to it. Describe it on one thread; once it has been started, it can't
 * be changed, and can be started again.
 *
 * <p>A topic is read once, as a stream or as a table; use that object as often as you like. Names
 * have letters, digits, dashes and underscores. Those of state and of repartitionings are unique in
 * an application, and no repartitioning has that of a topic that is read.
 */
public interface Streams {
  /**
   * @param name of the consumer group, and the beginning of the names of internal topics
   */
  static Streams named(String name) {
    return new Description(name, Builder::new);
  }

  /** The records of a topic. Those without a value are left out. */
  <K, V> KeyedStream<K, V> stream(Topic<K, V> topic);

  /** The same, with timestamps from the values. */
  <K, V> KeyedStream<K, V> stream(Topic<K, V> topic, Function<? super V, Instant> timestamp);

  /**
   * The last value of each key; a record without a value deletes the key. It is read in step with
   * the streams that join it, by timestamps. Its state has the name of the topic.
   */
  <K, V> Table<K, V> table(Topic<K, V> topic);

  /** The same, but always read to its end before the streams that join it. */
  <K, V> Table<K, V> lookupTable(Topic<K, V> topic);

  /**
   * A table that each instance has in full, and loads before it processes anything. Its topic may
   * be read as a stream or a table, too.
   */
  <K, V> GlobalTable<K, V> globalTable(Topic<K, V> topic);

  /**
   * What to do with a record for which a function or a codec fails. Default: it is tried again
   * until it succeeds, and its task waits.
   */
  Streams onFailure(FailurePolicy policy);

  /**
   * When a partition has been read to its end and gets no record for so long, its time follows the
   * wall clock, at this distance. Older records that come afterwards are late.
   *
   * <p>Without this setting, a partition is quiet after 150 seconds. It then follows the timestamps
   * of its topic, 150 seconds later, which also suits history and delayed input.
   */
  Streams idleAfter(Duration duration);

  /**
   * How far a timestamp may be ahead of the wall clock where windows or timers follow. A record
   * beyond that is a failure. Default: an hour.
   */
  default Streams maxTimeAhead(Duration duration) {
    throw new UnsupportedOperationException("this application has no limit for timestamps");
  }

  /**
   * The number of partitions with which the topic of a repartitioning is created. Default: that of
   * the topics that it is joined with; without any, that of the state behind it, if that exists, or
   * the largest of those that it comes from.
   */
  Streams partitions(String name, int partitions);

  /** Operators, state and internal topics, as text for people. */
  String describe();

  /** Describes an instance that runs on this client, and is closed with it. */
  InstanceBuilder on(Gofka kafka);
}
