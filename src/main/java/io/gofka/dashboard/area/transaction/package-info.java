/**
 * Transactions: which are open, what they hold back, and ending one.
 *
 * <p>Each broker reports what its coordinator knows and what is open in the partitions that it
 * leads ({@code ReportedTransactions}). {@code OpenTransactions} joins the reports of all brokers.
 * The command does not rely on that picture: it uses the client, which asks the cluster again.
 */
package io.gofka.dashboard.area.transaction;
