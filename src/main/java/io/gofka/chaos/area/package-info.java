/**
 * Faults made on purpose, and how the cluster recovers from them. A node reports what it can break
 * ({@code Abilities}), what it has broken ({@code SeenFault}), and the stories that it writes
 * ({@link io.gofka.chaos.story.StoryReport}).
 *
 * <p>The view {@code faults} is for all pages: {@code {allowed, faults: {id: {text, done, left,
 * seconds, …}}}} with the fields of the report. {@code text} is what is true now, such as “Broker 2
 * is killed”, {@code done} its last part, and {@code left} the seconds until it ends by itself. The
 * calls are {@code faults.begin}, {@code faults.undo} and {@code faults.undo-all}.
 */
package io.gofka.chaos.area;
