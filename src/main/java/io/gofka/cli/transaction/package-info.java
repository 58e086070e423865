/**
 * {@code gofka transactions}: finds transactions that hang, and ends them.
 *
 * <p>{@code end} checks again before it acts, and refuses if the transaction has ended meanwhile.
 * An orphaned transaction's age is the age of its last record. Transactions in a mirrored topic
 * belong to the source, and are not listed.
 *
 * <p>A partition without a leader can't be examined, and gets a warning. {@code end} then aborts an
 * orphaned transaction in the other partitions, and fails, because the transaction may still be
 * open there.
 */
package io.gofka.cli.transaction;
