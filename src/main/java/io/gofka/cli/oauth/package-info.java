/**
 * A profile's login at an OpenID Connect issuer. {@link io.gofka.cli.oauth.ProfileLogin} is the
 * entry: it gets tokens by the {@link io.gofka.cli.oauth.DeviceFlow}, keeps them in a {@link
 * io.gofka.cli.oauth.TokenFile}, renews them and revokes them.
 *
 * <p>All calls block. Failures are {@link io.gofka.client.connection.ClientException}s whose
 * messages contain no token. Commands with another kind of login load no class of this package.
 */
package io.gofka.cli.oauth;
