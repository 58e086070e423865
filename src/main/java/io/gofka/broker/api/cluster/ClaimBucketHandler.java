package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.ClaimBucket;
import io.gofka.log.message.LogAddresses;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.ClaimBucketRequest;
import io.gofka.protocol.message.ClaimBucketResponse;
import io.gofka.protocol.message.ClaimBucketResponse.ForeignMark;
import io.gofka.protocol.message.ClaimBucketResponse.LentFolder;
import io.gofka.protocol.message.ClaimBucketResponse.UnusedUploads;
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
    var asked = new ClaimBucket(Math.max(0, Math.min(request.timeoutMs(), MAX_TIMEOUT_MS)));
    return request.validateOnly()
        ? broker.bus().request(LogAddresses.TIER_PREVIEW_CLAIM, asked).map(this::reply)
        : broker
            .bus()
            .request(LogAddresses.TIER_CLAIM, asked)
            .map(done -> Reply.of(new ClaimBucketResponse()));
  }

  private Reply reply(ClaimBucket.Preview preview) {
    var response =
        new ClaimBucketResponse()
            .location(preview.location())
            .deleteDelayMs(DeleteDelay.of(broker.image().get()).ms())
            .newLocation(preview.isNewLocation())
            .conflict(preview.hasConflict())
            .unexamined(preview.unexamined());
    for (ClaimBucket.OtherMark it : preview.marks()) {
      response.marks().add(new ForeignMark().name(it.mark().toString()).writtenMs(it.writtenMs()));
    }
    for (var loan : preview.loans()) {
      response.loans().add(new LentFolder().folder(loan.folder()).borrower(loan.borrower()));
    }
    for (ClaimBucket.Unused it : preview.unused()) {
      var uploads = new UnusedUploads().folder(it.folder()).count(it.count());
      response.unused().add(uploads.sizeBytes(it.sizeBytes()).latestMs(it.latestMs()));
    }
    return Reply.of(response);
  }
}
