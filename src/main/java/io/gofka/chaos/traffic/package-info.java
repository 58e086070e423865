/**
 * Producers and consumers that a node runs for show and for tests. They send made-up orders, and a
 * checker finds out whether the cluster loses or repeats any of them.
 *
 * <p>The section {@code clients} of a node's report is empty until the first one is added, then:
 *
 * <ul>
 *   <li>{@code producers}: {@code {id: {topic, rate, size, keys, acks, state, why, sent, acked,
 *       failed}}}. {@code rate} is what is wanted, in records a second. {@code state} is {@code
 *       sending}, {@code waiting} (for two seconds, no record was acknowledged), {@code failing}
 *       ({@code why} tells the reason) or {@code stopped}. The id is also its {@code client.id}.
 *   <li>{@code groups}: {@code {id: {topics, members, speed, from, state, why, read}}}. {@code
 *       state} is {@code reading}, {@code failing} or {@code stopped}; {@code speed} is records a
 *       second of each member, 0 without a limit. The {@code client.id} of a member is the group's
 *       id, a dash and a number from 1.
 *   <li>{@code checker}: {@code {acked, lost, duplicates, unread, behind, pending, p99}}. The first
 *       are numbers of records since the node's start; {@code unread} are on their way: sent, but
 *       not yet seen in the topic. The others are milliseconds: all records that were acknowledged
 *       longer ago than {@code behind} were looked for; the oldest one without an acknowledgement
 *       waits since {@code pending}; {@code p99} is the time to the acknowledgement.
 * </ul>
 *
 * <p>Calls: {@code traffic.producer.add}, {@code set}, {@code start}, {@code stop}, {@code remove},
 * {@code startAll}, {@code stopAll}, and the same with {@code traffic.group}. They work on the page
 * of every node.
 */
package io.gofka.chaos.traffic;
