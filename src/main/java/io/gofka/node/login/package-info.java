/**
 * Logins on a node: {@link io.gofka.node.login.LoginVerticle} evaluates SASL messages and passwords
 * with the mechanisms of {@code io.gofka.platform.security.sasl}, the users in the metadata and the
 * keys that it fetches from issuers. {@link io.gofka.node.login.FirstUserSetup} creates the users
 * of the configuration file.
 */
package io.gofka.node.login;
