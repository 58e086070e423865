/**
 * An instance of an application: it runs the tasks that its group gives it, and commits what they
 * do. It knows the world only by {@code ClusterAccess}, {@code Threads} and a {@code Store}, and is
 * confined to its loop, except where a comment says otherwise.
 *
 * <p>{@link io.gofka.streams.instance.Instance} starts and ends it; {@code Topics}, {@code
 * StatusTopic} and {@code GlobalTables} come before the first task. {@code LocalTasks} follows the
 * assignment, and a {@code LocalTask} has one role at a time. A standby is a {@code Restore}; an
 * active task goes through its {@code Opening} and becomes a {@code RunningTask}, which gives it a
 * {@code Turn} on the {@code Workers} whenever there is something to do. {@code CommitCycle}
 * decides about transactions, and {@code Checkpoints} which local state can be used.
 *
 * <p>{@code SharedTime} connects the application's time with that of the applications before and
 * behind it.
 *
 * <p>All that waits belongs to a {@code Scope}. To drop a task is to end its scope.
 */
package io.gofka.streams.instance;
