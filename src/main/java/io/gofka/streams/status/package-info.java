/**
 * What an application tells about itself in its topic {@code APP.streams}, and what is made of it.
 *
 * <p>{@link io.gofka.streams.status.StatusRecords} makes the records, {@link
 * io.gofka.streams.status.Reporter} the reports of an instance. {@link
 * io.gofka.streams.status.StatusReader} folds the topic into an {@link
 * io.gofka.streams.status.Application}. Any client may have written the topic: the reader bounds
 * sizes, counts and depth, and whoever shows a text of it must escape it.
 *
 * <p>{@link io.gofka.streams.status.TimeRecords} and {@link io.gofka.streams.status.TimeReader} do
 * the same for the records about time, which running instances follow.
 *
 * <p>{@link io.gofka.streams.status.DropRecords} and {@link io.gofka.streams.status.DropReader} do
 * the same for {@code APP.dropcounts}, which has the counts of late and skipped records.
 *
 * <p>{@link io.gofka.streams.status.Applications} reads the topics through a client. {@link
 * io.gofka.streams.status.Reset} deletes what it names.
 */
package io.gofka.streams.status;
