/**
 * Decides which member of a streams group runs which task.
 *
 * <p>{@link TaskAssignor} is the entry. It places the active tasks with {@link ActiveTasks}, then
 * their standbys with {@link StandbyTasks}.
 *
 * <p>Each stream thread is a member. Members differ by at most one active task, and each instance
 * gets its share by the number of its threads. An active task moves only for that balance,
 * preferably to an instance that has its standby. No instance has a task twice, so n standbys need
 * n + 1 instances. Racks and client tags are not considered. A thread keeps its stores open when a
 * task changes between standby and active. After a restart of all instances, the broker prefers the
 * instance that has most of a task's state on disk.
 */
package io.gofka.coordinator.group.streams.assign;
