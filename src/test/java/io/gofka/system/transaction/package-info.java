/** Transactions of Kafka's clients, also while nodes fail. */
package io.gofka.system.transaction;
