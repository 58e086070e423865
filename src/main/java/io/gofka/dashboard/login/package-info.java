/**
 * Logins at the HTTP server: when they are needed, passwords, sessions, and the wait after failed
 * attempts. Single sign-on is in {@code sso}. What a logged-in user may do is the {@link
 * io.gofka.dashboard.call.Permission} of each call and view.
 */
package io.gofka.dashboard.login;
