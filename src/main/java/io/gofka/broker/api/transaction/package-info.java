/** The APIs of producer ids and transactions. TxnOffsetCommit is with the other APIs of groups. */
package io.gofka.broker.api.transaction;
