/**
 * Sends the same seeded requests to Apache Kafka and to Gofka, and compares the answers.
 *
 * <p>A seed gives a {@code Sequence} of steps from one {@code Family} of requests. {@code
 * SequenceRun} performs each step in two {@code Session}s, one for each {@code ComparedCluster},
 * with the same random choices. {@code MessageTrees} normalizes ids and times, and {@code
 * Comparison} finds each {@code Difference}. Only a {@code Deviation}, which quotes a row of
 * docs/protocol.md, allows a difference.
 *
 * <p>Some requests come from a user who lacks permissions. In the long run, the first cluster shape
 * takes further seeds until it has reached every version of each API. A failure is shrunk to a
 * short sequence. For a new API, add an action to a family, or implement {@code Requests} and add
 * it to {@code Family}.
 *
 * <p>Options, besides those of {@code Seeds}:
 *
 * <ul>
 *   <li>{@code -Dgofka.diff.shapes=1x8,3x1}: cluster shapes, as nodes × log shards. Each shape is a
 *       test. CI has {@code 1x8}; the long run also has {@code 3x1}, {@code 1x1} and {@code 3x8}.
 *   <li>{@code -Dgofka.diff.families=topics,records}: only these families of requests.
 *   <li>{@code -Dgofka.diff.survey=true}: goes on after a difference or a failed step, and lists
 *       each kind in {@code target/differential.txt}.
 *   <li>{@code -Dgofka.diff.kafka=ADDRESSES}: uses the Kafka that the program {@code RunningKafka}
 *       has started. The test deletes its topics and ACLs.
 * </ul>
 */
package io.gofka.system.differential;
