/**
 * Which instance runs which task, and which keeps a copy of its state. All pure.
 *
 * <p>{@link io.gofka.streams.assign.Membership} is the side of each instance: it writes a {@code
 * Subscription}, and reads the {@code Share} that comes back as a {@link
 * io.gofka.streams.assign.TaskAssignment}. {@link io.gofka.streams.assign.Assignor} is the side of
 * the leader, which keeps nothing between rounds: {@code Group} finds the tasks and their owners,
 * {@code Quotas} how many each member should have, {@code Moves} which these are, and {@code
 * Standbys} where the copies go.
 */
package io.gofka.streams.assign;
