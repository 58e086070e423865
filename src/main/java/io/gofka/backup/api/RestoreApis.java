package io.gofka.backup.api;

import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.api.BrokerContext;
import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.protocol.ApiKey;

/** Adds the APIs of backups and restores to a broker's handlers. */
public final class RestoreApis {
  private RestoreApis() {}

  public static ApiRegistry addTo(ApiRegistry apis, BrokerContext broker) {
    apis.register(ApiKey.UPDATE_RESTORE, new UpdateRestoreHandler(broker));
    apis.register(ApiKey.WRITE_RESTORE, new WriteRestoreHandler(broker));
    apis.register(ApiKey.HOLD_COMMITS, new HoldCommitsHandler(broker));
    return apis;
  }

  /**
   * @throws ApiException RESOURCE_NOT_FOUND, also for a mirror of a cluster
   */
  static MirrorImage restore(ClusterImage image, String name) {
    return image
        .mirrors()
        .mirror(name)
        .filter(MirrorImage::isRestore)
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "there is no restore '" + ClientName.shown(name) + "'"));
  }
}
