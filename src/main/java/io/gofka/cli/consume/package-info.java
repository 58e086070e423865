/**
 * The command {@code consume}. {@link TopicChoice} finds the partitions, and {@link
 * PartitionOffsets} their offsets, leader by leader. A {@link RecordSource} reads them, alone or in
 * a group; {@link LastRecords} finds the last ones. {@link WaitingReader} hands the records to the
 * thread of {@link PrintRun}, which filters and writes them with the printer that {@link
 * OutputOptions} chooses. {@link ReadWatch} says why records don't come.
 *
 * <p>Search, filter, JSON lines and CSV are shared with the dashboard: {@link
 * io.gofka.tools.inspect}.
 */
package io.gofka.cli.consume;
