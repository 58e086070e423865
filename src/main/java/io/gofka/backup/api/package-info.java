/**
 * The brokers' part of a restore. A restore is a mirror without a source: these handlers pass the
 * command's topics and batches to the controller and the log shards, as a mirror's manager and
 * fetchers do.
 */
package io.gofka.backup.api;
