package io.gofka.coordinator.transaction;

import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTIONAL_ID_EXPIRATION_MS;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_MAX_TIMEOUT_MS;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE;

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
        config.get(TRANSACTION_MAX_TIMEOUT_MS),
        config.get(TRANSACTIONAL_ID_EXPIRATION_MS),
        config.get(TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS),
        config.get(TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE));
  }
}
