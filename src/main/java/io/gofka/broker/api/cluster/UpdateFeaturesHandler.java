package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.UpgradeType;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.UpdateFeaturesRequest;
import io.gofka.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.gofka.protocol.message.UpdateFeaturesResponse;
import io.gofka.protocol.message.UpdateFeaturesResponse.UpdatableFeatureResult;
import io.vertx.core.Future;
import java.util.Set;

/**
 * UpdateFeatures, key 57, versions 0 to 2: finalize other levels of features (KIP-584). v1 safe and
 * unsafe downgrades, and trying without doing (KIP-778); v2 one result for all features (KIP-1022).
 *
 * <p>Either all updates are done or none, in every version, as in Kafka.
 */
public final class UpdateFeaturesHandler implements ApiHandler<UpdateFeaturesRequest> {
  private static final short FIRST_WITH_UPGRADE_TYPE = 1;
  private static final short LAST_WITH_RESULTS = 1;

  private static final Set<ErrorCode> OF_A_FEATURE =
      Set.of(ErrorCode.INVALID_UPDATE_VERSION, ErrorCode.FEATURE_UPDATE_FAILED);

  private final BrokerContext broker;

  public UpdateFeaturesHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(UpdateFeaturesRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    if (context.apiVersion() < FIRST_WITH_UPGRADE_TYPE) {
      for (FeatureUpdateKey update : request.featureUpdates()) {
        UpgradeType type =
            update.allowDowngrade() ? UpgradeType.SAFE_DOWNGRADE : UpgradeType.UPGRADE;
        update.allowDowngrade(false).upgradeType(type.code());
      }
    }
    return broker
        .askController(Commands.UPDATE_FEATURES, request, request.timeoutMs(), context)
        .map(
            response -> {
              if (context.apiVersion() <= LAST_WITH_RESULTS) {
                response.results(
                    request.featureUpdates().stream().map(UpdateFeaturesHandler::done).toList());
              }
              return Reply.of(response);
            });
  }

  private static UpdatableFeatureResult done(FeatureUpdateKey update) {
    return new UpdatableFeatureResult().feature(update.feature()).errorMessage(null);
  }

  /** An error of one feature is one of all: Kafka's tool tells it for each of them. */
  @Override
  public ApiMessage errorResponse(UpdateFeaturesRequest request, ApiException error) {
    String message =
        OF_A_FEATURE.contains(error.errorCode())
            ? "The update failed for all features, because of this error: " + error.getMessage()
            : error.getMessage();
    return new UpdateFeaturesResponse().errorCode(error.errorCode().code()).errorMessage(message);
  }
}
