/**
 * Faults made on purpose, and how the cluster recovers from them. Sections of a node's report;
 * times are milliseconds since 1970:
 *
 * <ul>
 *   <li>{@code faults}: {@code {id: {kind, node, role, since, by, seconds, until, way, other}}},
 *       what the node has broken and can mend. {@code kind} is one of {@code kill}, {@code pause},
 *       {@code fence}, {@code cut-link}, {@code slow-link}, {@code slow-disk} and {@code
 *       full-disk}. {@code node} is where it happens: another one only for processes that are
 *       killed or paused. Without {@code seconds} and {@code until} it lasts until it is undone.
 *       Links have a {@code way}, {@code both}, {@code in} or {@code out}, and {@code other} unless
 *       it is all nodes.
 *   <li>{@code chaos}: {@code {allowed, processes: [node]}}, whether faults may be made in the
 *       node, and which nodes it can kill and pause.
 * </ul>
 *
 * <p>The view {@code faults} is for all pages: {@code {allowed, faults: {id: {text, done, left,
 * seconds, …}}}} with the fields of the report. {@code text} is what is true now, such as “Broker 2
 * is killed”, {@code done} its last part, and {@code left} the seconds until it ends by itself. The
 * calls are {@code faults.begin}, {@code faults.undo} and {@code faults.undo-all}.
 */
package io.gofka.chaos.area;
