package io.gofka.broker.api.transaction;

import io.gofka.broker.api.RequestContext;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.protocol.ApiKey;
import java.util.EnumSet;
import java.util.Set;

/** What the APIs of transactions have in common. */
public final class TransactionApis {
  /** Why a cluster refuses transactions, and what to do about it. */
  public static final String NOT_OFFERED =
      "this cluster was upgraded from a release without transactions; when all its nodes are"
          + " upgraded, run: kafka-features.sh upgrade --feature transaction.version=2";

  private static final Set<ApiKey> KEYS =
      EnumSet.of(
          ApiKey.ADD_PARTITIONS_TO_TXN,
          ApiKey.ADD_OFFSETS_TO_TXN,
          ApiKey.END_TXN,
          ApiKey.WRITE_TXN_MARKERS,
          ApiKey.TXN_OFFSET_COMMIT,
          ApiKey.DESCRIBE_TRANSACTIONS,
          ApiKey.LIST_TRANSACTIONS);

  private TransactionApis() {}

  /** Whether an API is not listed now, because some broker may not have it. */
  public static boolean isWithheld(ApiKey key, ClusterImage image) {
    return KEYS.contains(key) && !Features.hasTransactions(image);
  }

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
