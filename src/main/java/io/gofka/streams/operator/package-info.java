/**
 * What operators do with records and with time, and the formats of what they store and send.
 *
 * <p>Each task has its own {@link io.gofka.streams.operator.Operator}s, and gives each an {@link
 * io.gofka.streams.operator.OperatorContext}. They keep nothing outside their state, so that a
 * failed step can be undone, and a task can go on elsewhere.
 *
 * <p>Times are milliseconds. Time T at an operator means that no more records with a timestamp
 * below T are expected. Something whose last millisecond is d is due when T &gt; d.
 */
package io.gofka.streams.operator;
