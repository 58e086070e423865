/**
 * A backup's objects in a {@link io.gofka.backup.store.Storage}, without any cluster. {@link
 * io.gofka.backup.store.Backup} has the points, {@link io.gofka.backup.store.ChainReader} reads and
 * checks a topic's batches, and {@link io.gofka.backup.store.Cleanup} deletes. {@link
 * io.gofka.backup.store.RoundAttempts} makes room when a round can't write. All calls block.
 */
package io.gofka.backup.store;
