/**
 * The story of how a cluster recovers from faults made on purpose. {@link
 * io.gofka.chaos.story.Story} writes it from what happens; it has no clock and no thread, so a test
 * plays hours in a moment.
 */
package io.gofka.chaos.story;
