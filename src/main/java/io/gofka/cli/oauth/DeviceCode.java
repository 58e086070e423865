package io.gofka.cli.oauth;

import java.net.URI;
import java.util.Optional;

/**
 * What the user needs to approve a login in a browser (RFC 8628, 3.2).
 *
 * @param urlWithCode saves typing the code
 */
public record DeviceCode(String userCode, URI url, Optional<URI> urlWithCode, long lifetimeMs) {}
