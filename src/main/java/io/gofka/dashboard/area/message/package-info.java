/**
 * Records: reading, searching, following, exporting and sending them.
 *
 * <p>A {@code Selection} is the address of the Messages page; search, filter, columns and formats
 * are those of {@code tools.inspect}. {@code Search} and {@code Tail} fill the page's table. {@code
 * ResultSteps} goes through a whole result, for an export, a count, and sending dead letters back.
 * All read with {@code TopicReads}, as the caller, and leave out partitions without a leader.
 * {@code TopicSchemas} gives them the caller's schemas, and {@code BucketWaits} says why records of
 * the bucket don't arrive.
 *
 * <p>All searches at a node together read at most 20 MB a second, or 200 MB while clients send the
 * cluster less than 1 MB a second. A record that is sent again with its key and topic goes to the
 * same partition. Values of up to 512 KiB can be edited.
 *
 * <p>{@code tools.letters} sends dead letters back. Only the letters of the preview are sent, so a
 * letter that fails again isn't sent a second time. Sending stops after a failure.
 */
package io.gofka.dashboard.area.message;
