/**
 * Bearer tokens of an OAuth 2 or OpenID Connect issuer, without I/O or clock: {@link
 * io.gofka.platform.security.oauth.TokenRules} checks a JSON Web Token with the issuer's {@link
 * io.gofka.platform.security.oauth.SigningKeys}. Only signatures with public keys are accepted, and
 * nothing that a token names, such as a key or a URL, is used or fetched.
 */
package io.gofka.platform.security.oauth;
