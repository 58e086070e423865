/**
 * What the command line and the dashboard show of a Streams application.
 *
 * <ul>
 *   <li>A line's rate counts the records that its last operator gets.
 *   <li>Late and skipped records are counted since the first start or the last reset, once for each
 *       operator. The totals are committed with the offsets. In JSON, the totals are {@code
 *       dropped} and {@code totalLate}, while {@code late} and {@code skipped} of tasks and of the
 *       graph's operators begin at 0 when a task is opened. The totals count dead letters
 *       separately; {@code skipped} of a task includes them.
 *   <li>With {@code ENOUGH GRACE} on each stream before an operator, none of its records would have
 *       been late, in whatever order the tasks had run.
 *   <li>{@code TIME} is how far the task's event time was behind the wall clock at the last report.
 *   <li>When windows don't close or timers don't fire, the second line of the output names the task
 *       that holds event time back, even upstream of a {@code keyBy}. It names an {@code
 *       unassigned}, {@code stuck} or {@code paused} task first, then a {@code restoring} task, and
 *       otherwise the task whose event time is furthest behind.
 *   <li>An instance counts as running while its last report is at most 20 seconds old by this
 *       machine's clock, and the group has a member for it. A dead instance is named for 10 more
 *       minutes.
 * </ul>
 */
package io.gofka.tools.streams;
