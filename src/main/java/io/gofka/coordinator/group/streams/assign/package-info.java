/**
 * Decides which member of a streams group runs which task.
 *
 * <p>{@link TaskAssignor} is the entry. It places the active tasks with {@link ActiveTasks}, then
 * their standbys with {@link StandbyTasks}.
 */
package io.gofka.coordinator.group.streams.assign;
