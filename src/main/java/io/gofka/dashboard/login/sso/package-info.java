/**
 * Single sign-on for the page: OpenID Connect's authorization code flow with PKCE. Only a node with
 * {@code login.oauth.page.client_id} loads this package.
 *
 * <p>Every request may reach another node. A login that has begun is a {@link
 * io.gofka.dashboard.login.sso.LoginAttempt} in a cookie, so any node can finish the login. The
 * node that finishes it owns the session: only the owner has the refresh token, so no two nodes use
 * a token that the provider rotates. The session's cookie names the owner, and has no token. Other
 * nodes ask the owner about the session.
 *
 * <p>All classes are confined to the loop of the HTTP server.
 *
 * <p>The owner renews the token after half of its lifetime, and at least every 5 minutes; changed
 * groups take effect then. While the provider is down, a session lasts until its token expires.
 * When the owner stops, or is unreachable for 30 seconds, the user logs in again. A logout ends the
 * session at all nodes, and revokes the refresh token. An answer of the token endpoint may take 10
 * s, and have 1 MiB plus three times {@code sasl.server.max.receive.size}.
 */
package io.gofka.dashboard.login.sso;
