package io.gofka.mirror.api;

import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.api.BrokerContext;
import io.gofka.protocol.ApiKey;

/** Adds the APIs of mirrors to a broker's handlers. */
public final class MirrorApis {
  private MirrorApis() {}

  public static ApiRegistry addTo(ApiRegistry apis, BrokerContext broker) {
    apis.register(ApiKey.ALTER_MIRROR, new AlterMirrorHandler(broker));
    apis.register(ApiKey.DESCRIBE_MIRRORS, new DescribeMirrorsHandler(broker));
    apis.register(ApiKey.PROMOTE_MIRROR, new PromoteMirrorHandler(broker));
    return apis;
  }
}
