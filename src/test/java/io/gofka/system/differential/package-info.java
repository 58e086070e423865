/**
 * Sends the same seeded requests to Apache Kafka and to Gofka, and compares the answers.
 *
 * <p>A seed gives a {@code Sequence} of steps from one {@code Family} of requests. {@code
 * SequenceRun} performs each step in two {@code Session}s, one for each {@code ComparedCluster},
 * with the same random choices. {@code MessageTrees} normalizes ids and times, and {@code
 * Comparison} finds each {@code Difference}. Only a {@code Deviation}, which quotes a row of
 * docs/protocol.md, allows a difference.
 */
package io.gofka.system.differential;
