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
 *   <li>{@code APP.dropcounts} has one compacted partition with JSON: the counts of late and
 *       skipped records, which tasks write in their transactions.
 *   <li>{@code APP.queries} has 16 partitions, and keeps the queries and answers between instances
 *       for 10 minutes.
 *   <li>{@code APP.streams} has one compacted partition with JSON: the application's id, the graph
 *       of each version, the status of each instance, the cause of the last stop, the time of each
 *       task at the outputs, the applications that write the inputs, and the time up to which the
 *       input is complete. Readers skip the keys {@code strictness} and {@code doubt/ID} of release
 *       0.5.0.
 * </ul>
 *
 * <p>The metadata of a committed offset has its format and the input's time, such as {@code
 * gofka-streams/1 1767258000000}. Later releases read all these formats. An instance that meets an
 * unknown format stops, and never skips the record.
 *
 * <p>State, global tables and repartition topics keep no headers, so a codec sees only the headers
 * of inputs and outputs.
 *
 * <h2>A new version of an application</h2>
 *
 * <p>Tasks with new inputs or new state run on new instances only. If {@code app.table} takes the
 * place of {@code app.stream}, the topic is read from its beginning.
 *
 * <p>Before you change a join, let the old version catch up, if necessary with the producers
 * paused. While records wait for the join, a new version refuses to start if it drops the join,
 * changes the operators right before it, adds or drops a second join of the same stream and table,
 * removes {@code withCodec}, or changes the records' codec to or from {@code string}, {@code int32}
 * or {@code int64}. It stops at a waiting record that its codec can't decode, or whose class has
 * another name or other fields. If two branches of a stream differ only in their functions, each
 * branch finds its waiting records by its position, so to swap them is to change their functions.
 *
 * <p>If records wait at other places in the new version, the tasks with joins run on new instances
 * only.
 *
 * <p>A join of tables, an {@code aggregateBy} or a {@code repartition} that is added to an old
 * table gets each stored row once, with the time of the task's input, or else of the wall clock. A
 * stream that joins the new table waits for these rows. A row that fails is never skipped. If you
 * roll back and an old instance processes records, the new version stops until you rename the new
 * table.
 *
 * <p>If records are left in the topic of a removed {@code keyBy}, the new version stops about a
 * minute after the last old instance. A version that you roll back may leave records in its own new
 * topic. The old instances stop if their own outputs or state may lack these records. Otherwise
 * they go on, name the topic in {@code status().problem()}, and refuse their next start.
 */
package io.gofka.streams;
