/**
 * Sends dead letters back to their topics, each letter once, with any Kafka. {@link
 * io.gofka.tools.letters.DeadLetters} is the entry.
 *
 * <p>A dead letter names its topic in the header {@code dead-letter-topic}, {@code
 * __dlq.errors.topic}, {@code kafka_dlt-original-topic}, {@code kafka_original-topic} or {@code
 * __connect.errors.topic}. It goes back to the partition where it failed first, with the present
 * time, and without the headers about the failure.
 *
 * <p>A share group's letter without key and value points to its record. The sender reads that
 * record with its own permissions, and sends it in the letter's place.
 *
 * <h2>Why a letter arrives once</h2>
 *
 * <p>Transactions would not do: by default, Kafka's consumers also get aborted records. Instead,
 * each dead-letter topic has a journal, the topic {@code __sent_back.TOPIC}.
 *
 * <ol>
 *   <li>A sender reads the journal, and puts the letters that nobody has claimed into batches. Each
 *       batch has a producer id that its partition has never seen.
 *   <li>The sender appends a claim with these batches. The claim counts only if it directly follows
 *       what the sender has read. Otherwise the sender begins again.
 *   <li>The sender writes the batches, and appends which batches were written or refused.
 * </ol>
 *
 * <p>A batch without a result may be written, lost with its sender, or still on its way. The next
 * sender claims it too, and writes it with the same producer id and sequence number, so the leader
 * stores it once. The letters of a batch are free again when all its claims have been refused.
 *
 * <p>A new journal gets the replication factor and {@code min.insync.replicas} of the dead-letter
 * topic, and no unclean elections. A journal whose {@code cleanup.policy} deletes is refused.
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>Leaders forget producer ids. So a batch is repeated only for half of {@code
 *       producer.id.expiration.ms}, and at most for 12 hours. Later, its outcome is unknown. As
 *       with any idempotent producer, a leader that has lost the id early stores the batch again.
 *   <li>The journal knows the dead-letter topic by its id. In a mirror's copy or a restored topic
 *       with another id, all letters count as not sent.
 *   <li>Without {@code DescribeConfigs}, a sender can neither copy {@code min.insync.replicas} nor
 *       check the {@code cleanup.policy}.
 *   <li>A sender deletes the entries about letters that have left their topic. The journal of a
 *       deleted topic stays until you delete it.
 * </ul>
 */
package io.gofka.tools.letters;
