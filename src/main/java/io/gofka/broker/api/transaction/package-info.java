/**
 * The APIs of producer ids and transactions. {@link
 * io.gofka.broker.api.transaction.TransactionApis} says when a broker offers them. TxnOffsetCommit
 * is with the other APIs of groups.
 */
package io.gofka.broker.api.transaction;
