package io.gofka.broker.api.cluster;

import io.gofka.platform.bus.Address;
import java.net.URI;

/** What a broker asks about its HTTP server. */
public final class HttpAddresses {
  /**
   * The schema registry, at the address to which the server is bound. Answered by NodeHttp while
   * that serves.
   */
  public static final Address<AskRegistry, URI> REGISTRY = new Address<>("http.registry");

  private HttpAddresses() {}

  /** Request for {@link #REGISTRY}. */
  public record AskRegistry() {}
}
