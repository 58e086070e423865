/**
 * The audit log: who was refused, and who changed the cluster.
 *
 * <ul>
 *   <li>ACLs that a mirror changes have its name as the principal, such as {@code Mirror:old}. No
 *       client can log in as that.
 *   <li>Leaving something out of a list is no refusal, and gets no line.
 *   <li>Names are escaped and cut after 300 characters, lists after 20 items. Settings appear with
 *       their names only.
 *   <li>Requests without effect get at most 50 lines per client and 250 in total in 10 seconds; one
 *       more line counts the rest. Changes are always logged.
 * </ul>
 */
package io.gofka.platform.security.audit;
