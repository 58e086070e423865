/**
 * The APIs for users and their credentials: SCRAM passwords and delegation tokens. On a SASL
 * listener, the connection itself answers the requests of a login.
 */
package io.gofka.broker.api.user;
