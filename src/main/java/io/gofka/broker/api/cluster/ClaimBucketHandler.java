package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.ClaimBucket;
import io.gofka.log.message.LogAddresses;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ClaimBucketRequest;
import io.gofka.protocol.message.ClaimBucketResponse;
import io.vertx.core.Future;

/**
 * ClaimBucket, Gofka's own key 20006, version 0. Its preview needs Alter, too: it shows other
 * clusters' ids.
 */
public final class ClaimBucketHandler implements ApiHandler<ClaimBucketRequest> {
  private static final int MAX_TIMEOUT_MS = 3_600_000;

  private final BrokerContext broker;

  public ClaimBucketHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(ClaimBucketRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    if (RemoteConfig.of(broker.config().get()).isEmpty()) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, RestoreTopicHandler.NO_BUCKET);
    }
    var asked =
        new ClaimBucket(
            request.validateOnly(), Math.max(0, Math.min(request.timeoutMs(), MAX_TIMEOUT_MS)));
    return broker.bus().request(LogAddresses.TIER_CLAIM, asked).map(Reply::of);
  }

  @Override
  public ApiMessage errorResponse(ClaimBucketRequest request, ApiException error) {
    return new ClaimBucketResponse()
        .errorCode(error.errorCode().code())
        .errorMessage(error.getMessage());
  }
}
