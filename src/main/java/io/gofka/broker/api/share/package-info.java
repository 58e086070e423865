/**
 * The APIs of share groups (KIP-932).
 *
 * <p>ShareFetch and ShareAcknowledge take the same steps: {@code ShareMembers} checks the member
 * and its share session, {@code ShareTopics} finds and authorizes the partitions, {@code
 * Acknowledgements} reads what the member acknowledges. The records themselves are locked and
 * acknowledged in {@code io.gofka.coordinator.share.partition}.
 */
package io.gofka.broker.api.share;
