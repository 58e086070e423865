/**
 * Records: reading, searching, following, exporting and sending them.
 *
 * <p>A {@code Selection} is the address of the Messages page; search, filter, columns and formats
 * are those of {@code tools.inspect}. {@code Search} and {@code Tail} fill the page's table. {@code
 * ResultSteps} goes through a whole result, for an export and for sending dead letters back. All
 * read with {@code TopicReads}, as the caller, and leave out partitions without a leader. {@code
 * TopicSchemas} gives them the caller's schemas, and {@code BucketWaits} says why records of the
 * bucket don't arrive.
 */
package io.gofka.dashboard.area.message;
