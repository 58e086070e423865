package io.gofka.streams;

import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.client.value.OwnTypes;
import io.gofka.streams.instance.Builder;
import io.gofka.streams.topology.Description;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * The description of an application: what it reads, keeps and writes. Each call on it, or on one of
 * its streams and tables, adds to it. Describe it on one thread; once it has been started, it can't
 * be changed, and can be started again.
 *
 * <p>A topic is read at most once as a stream and once as a table; use these objects as often as
 * you like. A topic that is both begins at its earliest offset, and the table gets each record
 * before the stream. Names have letters, digits, dashes and underscores. Those of state and of
 * repartitionings are unique in an application, and no repartitioning has that of a topic that is
 * read.
 *
 * <p>A tombstone is a record without a value, or with a value that its codec decodes to {@code
 * null}.
 */
public interface Streams {
  /**
   * @param name of the consumer group, and the beginning of the names of internal topics; it may
   *     have dots
   */
  static Streams named(String name) {
    return new Description(name, Builder::new);
  }

  /** The records of a topic. Tombstones are left out. */
  <K, V> KeyedStream<K, V> stream(Topic<K, V> topic);

  /** The same, with timestamps from the values. */
  <K, V> KeyedStream<K, V> stream(Topic<K, V> topic, Function<? super V, Instant> timestamp);

  /** All records of a topic. A tombstone has an empty value. */
  default <K, V> KeyedStream<K, Optional<V>> streamWithTombstones(Topic<K, V> topic) {
    throw OwnTypes.refuse("Streams", "Streams.named");
  }

  /**
   * The last value of each key; a tombstone deletes the key. It is read in step with the streams
   * that join it, by timestamps. Its state has the name of the topic.
   */
  <K, V> Table<K, V> table(Topic<K, V> topic);

  /**
   * A table that deletes a row when time is {@code timeToLive} past the latest record of its key.
   *
   * <p>The expiry is a change like any other. A stream that joins the table sees a row exactly
   * until it expires. Queries and derived tables lose the row when the table's time has passed the
   * expiry. A new version may change the duration.
   */
  default <K, V> Table<K, V> table(Topic<K, V> topic, Duration timeToLive) {
    throw OwnTypes.refuse("Streams", "Streams.named");
  }

  /** A table that is always read to its end before the streams that join it. */
  <K, V> Table<K, V> lookupTable(Topic<K, V> topic);

  /**
   * A table that each instance has in full, and loads before it processes anything. Its topic may
   * be read as a stream or a table, too.
   *
   * <p>The topic must keep tombstones for a day, as it does by default ({@code
   * delete.retention.ms}). A row that can't be decoded lets the task wait, whatever the failure
   * policy, until its key gets a new value or a tombstone.
   */
  <K, V> GlobalTable<K, V> globalTable(Topic<K, V> topic);

  /** Has no effect: a missing key is always a {@linkplain #onFailure failure}. */
  default Streams requireKeys() {
    throw OwnTypes.refuse("Streams", "Streams.named");
  }

  /**
   * What to do with a record for which a function or a codec fails. Default: it is tried again
   * until it succeeds, and its task waits.
   *
   * <p>A {@code null} key fails too, as {@link io.gofka.client.GofkaException.BadData}, where a key
   * is needed: from the function of {@code keyBy} or {@code aggregateBy}, in an inner join with a
   * table, and in each operator with state, also in the table of a topic. As any failure, it undoes
   * what the record has done in other branches, so {@code filter} such records to drop them on
   * purpose. If the policy gives up, a row without a group stays in its table, leaves its old
   * group, and is only counted as skipped.
   *
   * <p>When the policy gives up a change of a table, the effect depends on what has failed:
   *
   * <ul>
   *   <li>Anything in the task of a topic's table or of an {@code aggregate}, or adding the row to
   *       an empty {@code aggregateBy}: the table keeps the row as it was.
   *   <li>The stream of a topic that is also a table: the table gets the record.
   *   <li>A stream or output after {@code aggregateBy}, {@code repartition} or a join by foreign
   *       key: the table changes without its streams, and if need be without its outputs.
   *   <li>Anything else after a table's {@code repartition}, or in a join by foreign key: that
   *       table lacks the row until its next change. A row that is too large to be sent counts as
   *       absent.
   *   <li>Anything else in or after {@code aggregateBy}, such as an overflow, or a bad row that was
   *       stored before you set the policy: the instance stops until you fix the function.
   * </ul>
   *
   * <p>A failed record's changes and outputs are undone, back to the last {@code keyBy} or {@code
   * mapAsync}. The instance waits until the dead-letter topic exists. After a {@code keyBy} or
   * {@code sorted}, a dead letter has the record as it was at that operator, and the headers {@code
   * dead-letter-input-topic}, {@code -partition} and {@code -offset} name the input record. Results
   * of windows and timers have no input record.
   */
  Streams onFailure(FailurePolicy policy);

  /**
   * When a partition has been read to its end and gets no record for so long, its time follows the
   * wall clock, at this distance. Older records that come afterwards are late, also those of an
   * {@linkplain #waitForWriters application that writes the topic}.
   *
   * <p>Without this setting, time stands while a whole topic is quiet, so no pause makes a record
   * late, and the last window waits for a record. To close the last windows once, see {@link
   * RunningStreams#completeUntil}.
   *
   * <p>For a program that doesn't call this method, the system property {@code
   * gofka.streams.idle.after} or else the environment variable {@code GOFKA_STREAMS_IDLE_AFTER} can
   * set a duration such as {@code 10s}. {@link TestDriver} ignores both.
   *
   * <p>Without any of these, the following rules apply to the topics that lead to a window, a join
   * of streams, {@code sorted}, {@code process} or an output:
   *
   * <ol>
   *   <li>A partition is quiet after 150 seconds without a record. Its time is then the highest
   *       timestamp that its topic had 150 seconds ago, and at least 150 seconds behind the wall
   *       clock. It never follows another topic.
   *   <li>These seconds count only while the instance runs, and reaches its group coordinator and
   *       the leaders of the inputs. They begin again at its start.
   * </ol>
   *
   * <p>So the only producer of a topic can pause for any time, and the only producer of a partition
   * for two minutes, its default {@code delivery.timeout.ms}. If another producer writes to the
   * partition meanwhile, only {@code grace} helps.
   *
   * <p>Instances read each other's timestamps from the committed offsets, once a second. An idle
   * application writes to its repartition topics when a window can close, and otherwise every 30
   * seconds to 10 minutes. After ten minutes without a record, timers after a {@code keyBy} may
   * fire up to 30 seconds late. Time doesn't go on before the application has read its first
   * record.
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
   * How long windows and timers wait for an application that writes an input and is down. Default:
   * without limit, as they always do for a writer that runs and is behind. Results that the writer
   * brings after this duration can be late.
   *
   * <p>The time of an input never passes the time of the applications that write it with {@code
   * to}. So a chain of applications computes what one application would. In detail:
   *
   * <ul>
   *   <li>A writer counts from the first of its records that this application reads. Of several
   *       writers, the slowest counts; a topic can have 16.
   *   <li>A writer stops counting 150 seconds after this duration. If it is reset, or runs an
   *       instance that writes no time header, it stops counting 150 seconds after its last header.
   *   <li>Without {@code Read} on the topic {@code WRITER.streams}, only the writer's records tell
   *       its time, so a result waits for the writer's next records. When none have come for this
   *       duration, time goes on, but later by this duration, for a day.
   *   <li>A writer doesn't count if it computes the input from this application's own output, if
   *       the stream takes its timestamps from the values, or while a partition is {@linkplain
   *       #idleAfter idle}.
   * </ul>
   */
  default Streams waitForWriters(Duration duration) {
    throw OwnTypes.refuse("Streams", "Streams.named");
  }

  /**
   * No window or timer {@linkplain #waitForWriters waits} for the application of this name. The
   * system property {@code gofka.streams.ignore.writers} or else the environment variable {@code
   * GOFKA_STREAMS_IGNORE_WRITERS} adds names, separated by commas.
   */
  default Streams ignoreWriter(String application) {
    throw OwnTypes.refuse("Streams", "Streams.named");
  }

  /**
   * Leaves out the header {@code gofka.time}, so that no reader {@linkplain #waitForWriters waits}
   * for this application. By default, {@code to} adds the header to a partition's first and last
   * record in each transaction, and to all records of a compacted topic. It has about 40 bytes.
   * Applications remove it on reading, and {@link TestDriver} never shows it.
   */
  default Streams withoutTimeHeader() {
    throw OwnTypes.refuse("Streams", "Streams.named");
  }

  /**
   * The number of partitions with which the topic of a repartitioning is created. Default: that of
   * the topics that it is joined with; without any, that of the state behind it, if that exists, or
   * the largest of those that it comes from.
   */
  Streams partitions(String name, int partitions);

  /**
   * Declares that the records of this input need no records of other partitions. By default, an
   * instance stops if a join or state may miss records of a key in another partition. Declare it if
   * such records are dropped by {@code mapAsync}, a join or a processor, which the check can't run.
   * If the declaration is false, results are wrong without a warning.
   *
   * <p>A join or state is still checked unless all its inputs are declared. It is always checked if
   * it also gets records from a repartition topic.
   *
   * <p>The system property {@code gofka.streams.trust.partitioning} or else the environment
   * variable {@code GOFKA_STREAMS_TRUST_PARTITIONING} adds topics, separated by commas. {@link
   * TestDriver} ignores both.
   */
  default Streams trustPartitioning(Topic<?, ?> input) {
    throw OwnTypes.refuse("Streams", "Streams.named");
  }

  /** Operators, state and internal topics, as text for people. */
  String describe();

  /** Describes an instance that runs on this client, and is closed with it. */
  InstanceBuilder on(Gofka kafka);
}
