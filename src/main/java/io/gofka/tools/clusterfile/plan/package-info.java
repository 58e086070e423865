/**
 * Compares a cluster file with the state of a cluster, without I/O. {@link Planner} makes a {@link
 * ChangePlan}; {@link Export} makes the file that a state has no drift from.
 *
 * <h2>What a start counts as new</h2>
 *
 * <p>{@link NewDeclarations} chooses the part of a file that a start applies. The cluster remembers
 * what each broker's file has.
 *
 * <ul>
 *   <li>Users, members, ACLs, quotas, and settings of topics and groups stay as an operator has
 *       changed or removed them. That holds even if a file lists the old state only later. The
 *       cluster remembers the last 10,000 such changes since its first start with a file.
 *   <li>A start brings back a deleted topic or schema, or a former registry setting, only if no
 *       earlier start has seen it in the file.
 *   <li>A line that was missing at one start is new at the next start that has it. But a user,
 *       member or allowing ACL that was removed meanwhile stays removed.
 *   <li>Going back to the exact file of an earlier start brings back no user, member or allowing
 *       ACL, and lowers no topic's schema validation.
 *   <li>If a client creates a deleted topic again, the file's settings that the topic lacks are
 *       new.
 * </ul>
 */
package io.gofka.tools.clusterfile.plan;
