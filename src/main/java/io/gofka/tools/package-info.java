/**
 * What the command line, the dashboard and mirrors do with a client, beyond its public API. The
 * client's jar has none of it.
 */
package io.gofka.tools;
