/**
 * The story of how a cluster recovers from faults made on purpose. {@link
 * io.gofka.chaos.story.Story} writes it from what happens; it has no clock and no thread, so a test
 * plays hours in a moment. Its times come from the lines of its {@code Timeline}, and its count of
 * lost records from {@code CheckedRecords}.
 */
package io.gofka.chaos.story;
