package io.gofka.mirror.api;

import io.gofka.platform.bus.Address;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.PromoteMirrorResponse;

/** What a broker asks about its mirrors. */
public final class MirrorAddresses {
  /**
   * The mirrors with this broker's part of their progress; none for an unknown name. Answered by
   * MirrorsVerticle on every broker. The answer belongs to the caller. No errors.
   */
  public static final Address<DescribeMirrorsRequest, DescribeMirrorsResponse> MIRROR_PROGRESS =
      new Address<>("mirror.progress");

  /**
   * The cluster id of the source in the request. Answered by MirrorsVerticle on every broker.
   * Errors: INVALID_REQUEST, SASL_AUTHENTICATION_FAILED; INVALID_CONFIG if the source can't be used
   * for another reason.
   */
  public static final Address<AlterMirrorRequest, String> MIRROR_SOURCE_ID =
      new Address<>("mirror.source-id");

  /**
   * The steps CHECK and RECHECK of a promotion. Answered by MirrorsVerticle on every broker, within
   * seconds. Errors: RESOURCE_NOT_FOUND, INVALID_REGULAR_EXPRESSION; POLICY_VIOLATION if waiting
   * doesn't help.
   */
  public static final Address<PromoteMirrorRequest, PromoteMirrorResponse> CHECK_PROMOTION =
      new Address<>("mirror.check-promotion");

  private MirrorAddresses() {}
}
