package io.gofka.streams.assign;

import io.gofka.streams.topology.TaskId;
import java.util.SortedSet;

/**
 * What an instance is to do until the next round of its group. All tasks are in its layout.
 *
 * @param active those that it runs
 * @param standbys those whose changelogs it follows; none of them is active
 * @param warmUps the standbys for which the group waits. As soon as one of them has caught up, also
 *     if it has already, the instance joins again: once for each assignment.
 * @param mustJoinAgain at once: the assignment was made for the process before this one, or from
 *     fewer partitions than the layout has
 * @param hasNewPartitions the instance owns partitions that its layout lacks. It makes a new
 *     layout, and reads the same assignment again.
 */
public record TaskAssignment(
    SortedSet<TaskId> active,
    SortedSet<TaskId> standbys,
    SortedSet<TaskId> warmUps,
    boolean mustJoinAgain,
    boolean hasNewPartitions) {}
