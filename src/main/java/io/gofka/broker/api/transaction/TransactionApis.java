package io.gofka.broker.api.transaction;

import io.gofka.broker.api.RequestContext;
import io.gofka.common.ErrorCode;

/** What the APIs of transactions have in common. */
final class TransactionApis {

  private TransactionApis() {}

  /**
   * The code for a client of this version. Older ones don't know PRODUCER_FENCED (KIP-588).
   *
   * @param firstWithFenced the first version of the API that has this error
   */
  static short code(ErrorCode error, RequestContext context, int firstWithFenced) {
    return error == ErrorCode.PRODUCER_FENCED && context.apiVersion() < firstWithFenced
        ? ErrorCode.INVALID_PRODUCER_EPOCH.code()
        : error.code();
  }
}
