package io.gofka.coordinator.transaction;

import io.gofka.platform.config.BrokerConfig;

/**
 * Settings of the transaction coordinator; times in ms.
 *
 * @param maxTimeoutMs {@code transaction.max.timeout.ms}
 * @param idExpirationMs {@code transactional.id.expiration.ms}
 * @param idExpiryCheckIntervalMs {@code transaction.remove.expired.transaction.cleanup.interval.ms}
 * @param loadBufferSize {@code transaction.state.log.load.buffer.size}
 */
public record TransactionSettings(
    int maxTimeoutMs, int idExpirationMs, int idExpiryCheckIntervalMs, int loadBufferSize) {

  public static TransactionSettings of(BrokerConfig config) {
    return new TransactionSettings(
        config.transactionMaxTimeoutMs(),
        config.transactionalIdExpirationMs(),
        config.transactionalIdExpiryCheckIntervalMs(),
        config.transactionStateLogLoadBufferSize());
  }
}
