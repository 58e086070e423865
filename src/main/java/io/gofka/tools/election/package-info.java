/**
 * Partitions without a leader. {@link io.gofka.tools.election.ElectionAdmin} asks the active
 * controller why they wait, and elects leaders without some brokers.
 */
package io.gofka.tools.election;
