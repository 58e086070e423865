/**
 * Stream processing on Gofka's client: {@link io.gofka.streams.Streams} describes an application,
 * {@link io.gofka.streams.RunningStreams} is one instance of it, {@link
 * io.gofka.streams.TestDriver} runs it without a broker. The guide is {@code docs/streams.md}.
 *
 * <p>Users implement {@link io.gofka.streams.Processor}, and only call the other interfaces. A
 * mistake in a description throws from the call that makes it, and names the remedy.
 *
 * <p>The folders below are not public. Each imports only those before it: {@code state}, {@code
 * operator}, {@code topology}, {@code task}, {@code access}, {@code query}, {@code assign}, {@code
 * status}, {@code instance}, {@code driver}.
 *
 * <h2>Internal topics</h2>
 *
 * <p>{@code APP} is the application's name, and {@code NAME} a name that it has given. If {@code
 * APP} has dots, a changelog is called {@code APP.NAME-changelog}, with dashes for the dots in
 * {@code NAME}.
 *
 * <ul>
 *   <li>{@code APP.NAME.changelog} is compacted. For a table, it has key and value by their codecs.
 *       For windows, joins of streams, {@code sorted}, {@code process} and tables with a time to
 *       live, its keys are as the source of the internal class {@code TimedKey} describes, and what
 *       expires gets a tombstone.
 *   <li>{@code APP.NAME.repartition} has {@code retention.ms=-1}; the application deletes what it
 *       has committed. The key is written by its codec, and the value as the source of the internal
 *       class {@code Envelope} describes. Records without a key tell the time of the sending tasks.
 *   <li>{@code APP.NAME.waiting.changelog} is compacted, and has the records that wait for a join
 *       with a table.
 *   <li>{@code APP.NAME.requests}, {@code .answers} and {@code .subscriptions} are the two
 *       repartition topics and the changelog of a join by foreign key.
 *   <li>{@code APP.NAME.fillstate}, and {@code .rightfillstate} for a foreign key, are compacted,
 *       and say how far a new table is filled.
 *   <li>{@code APP.queries} has 16 partitions, and keeps the queries and answers between instances
 *       for 10 minutes.
 *   <li>{@code APP.streams} has one compacted partition with JSON: the application's id, the graph
 *       of each version, and the status of each instance.
 * </ul>
 *
 * <p>The metadata of a committed offset has its format and the input's time, such as {@code
 * gofka-streams/1 1767258000000}. Later releases read all these formats. An instance that meets an
 * unknown format stops, and never skips the record.
 */
package io.gofka.streams;
