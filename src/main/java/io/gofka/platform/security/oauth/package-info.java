/**
 * Bearer tokens of an OAuth 2 or OpenID Connect issuer, without I/O or clock: {@link
 * io.gofka.platform.security.oauth.TokenRules} checks a JSON Web Token with the issuer's {@link
 * io.gofka.platform.security.oauth.SigningKeys}. Only signatures with public keys are accepted, and
 * nothing that a token names, such as a key or a URL, is used or fetched.
 *
 * <p>A token must be signed (RS, PS or ES with 256, 384 or 512) and have the right {@code iss},
 * {@code aud}, {@code exp} and, if present, {@code nbf}. With only {@code
 * sasl.oauthbearer.jwks.endpoint.url}, a node doesn't check {@code iss}, and refuses tokens that
 * have an {@code aud}, unless {@code sasl.oauthbearer.allow.unverified.audience} is {@code true}. A
 * node fetches the keys every hour, and when a token has an unknown key. While the issuer is down,
 * connections with such tokens are closed, so that their clients try again. {@link
 * io.gofka.common.TokenDemand} lists the further checks.
 */
package io.gofka.platform.security.oauth;
