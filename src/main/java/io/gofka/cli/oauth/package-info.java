/**
 * A profile's login at an OpenID Connect issuer. {@link io.gofka.cli.oauth.ProfileLogin} is the
 * entry: it gets tokens by the {@link io.gofka.cli.oauth.DeviceFlow}, keeps them in a {@link
 * io.gofka.cli.oauth.TokenFile}, renews them and revokes them.
 *
 * <p>All calls block. Failures are {@link io.gofka.client.connection.ClientException}s whose
 * messages contain no token. Commands with another kind of login load no class of this package.
 *
 * <ul>
 *   <li>An issuer, dashboard or registry on another machine needs HTTPS.
 *   <li>A token file that other users can read is refused.
 *   <li>The device flow uses PKCE with S256 if the issuer offers it.
 *   <li>Commands take turns to renew, because many issuers end a login whose refresh token is used
 *       twice. That can still happen after a kill or a lost answer during a renewal.
 *   <li>When the issuer no longer renews a login, a running command retries for a minute.
 *   <li>A logout deletes the tokens even if their revocation fails, and then has the exit code 1.
 * </ul>
 */
package io.gofka.cli.oauth;
