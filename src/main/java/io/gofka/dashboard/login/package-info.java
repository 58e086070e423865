/**
 * Logins at the HTTP server: when they are needed, passwords, sessions, and the wait after failed
 * attempts. Single sign-on is in {@code sso}. What a logged-in user may do is the {@link
 * io.gofka.dashboard.call.Permission} of each call and view.
 *
 * <ul>
 *   <li>Callers at a loopback address may log in over plain HTTP, as with {@code kubectl
 *       port-forward}, but not through a port that Docker publishes.
 *   <li>A session ends at the logout, after 12 hours, after 1 hour without an open page, when the
 *       password changes or the user is deleted, and when the node stops.
 *   <li>A user has up to 20 sessions, and a node 1,000. The least recently used session ends first.
 *   <li>After 5 failed logins for one user from one address, or 30 from one address, the next
 *       attempt waits 1 s, doubling up to 60 s (status 429).
 *   <li>With the cookie of {@code POST /api/v1/session}, changes need the header {@code
 *       X-Gofka-Csrf} with the {@code csrf} of its answer.
 * </ul>
 *
 * <p>The dashboard keeps no password and uses no listener. Its requests go to the brokers over the
 * connections between nodes, with the user's name, so they are only as safe as those connections.
 */
package io.gofka.dashboard.login;
