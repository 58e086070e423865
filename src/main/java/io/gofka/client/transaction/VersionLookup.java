package io.gofka.client.transaction;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.KafkaConnection;
import io.gofka.client.send.ProducerIdentity.TransactionVersion;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.ShellCommand;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.ApiVersionsResponse;
import io.vertx.core.Future;

/** Finds out which protocol of transactions a cluster has, if any. */
final class VersionLookup {
  private static final String FEATURE = "transaction.version";

  /** A cluster that was just formed or upgraded may list its transactional APIs a little later. */
  private static final int MISSING_MS = 3_000;

  private static final int PAUSE_MS = 200;

  private VersionLookup() {}

  /** Fails with UNSUPPORTED_VERSION when the cluster has no transactions. */
  static Future<TransactionVersion> ask(Cluster cluster) {
    return ask(cluster, Clock.SYSTEM.nowMs() + MISSING_MS);
  }

  private static Future<TransactionVersion> ask(Cluster cluster, long deadlineMs) {
    return cluster
        .ask(Call.of(KafkaConnection.versionsRequest()))
        .compose(
            response -> {
              if (response.apiKeys().stream()
                  .anyMatch(api -> api.apiKey() == ApiKey.END_TXN.id())) {
                return Future.succeededFuture(version(response));
              }
              return Clock.SYSTEM.nowMs() < deadlineMs
                  ? cluster.pause(PAUSE_MS).compose(over -> ask(cluster, deadlineMs))
                  : Future.failedFuture(
                      new ApiException(
                          ErrorCode.UNSUPPORTED_VERSION,
                          "the cluster has no transactions; when all its nodes are upgraded, run: "
                              + ShellCommand.of(
                                  "kafka-features.sh upgrade --feature %s=2", FEATURE)));
            });
  }

  private static TransactionVersion version(ApiVersionsResponse response) {
    return response.finalizedFeatures().stream()
            .anyMatch(feature -> feature.name().equals(FEATURE) && feature.maxVersionLevel() >= 2)
        ? TransactionVersion.V2
        : TransactionVersion.V1;
  }
}
