package io.gofka.cli.oauth;

import java.net.URI;
import java.util.Optional;

/**
 * The client to which tokens were issued, and where they are renewed and revoked. It is saved with
 * the tokens, so that a refresh token goes only to its own issuer.
 */
record Registration(
    String issuer, String clientId, URI tokenEndpoint, Optional<URI> revocationEndpoint) {

  boolean belongsTo(IssuerSettings settings) {
    return issuer.equals(settings.issuer()) && clientId.equals(settings.clientId());
  }
}
