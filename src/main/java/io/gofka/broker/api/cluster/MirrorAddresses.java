package io.gofka.broker.api.cluster;

import io.gofka.platform.bus.Address;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;

/** What a broker asks about its mirrors. */
public final class MirrorAddresses {
  /**
   * The mirrors with this broker's part of their progress; none for an unknown name. Answered by
   * MirrorsVerticle on every broker. The answer belongs to the caller. No errors.
   */
  public static final Address<DescribeMirrorsRequest, DescribeMirrorsResponse> MIRROR_PROGRESS =
      new Address<>("mirror.progress");

  private MirrorAddresses() {}
}
