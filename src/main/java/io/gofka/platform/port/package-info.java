/**
 * Opens ports that are in use for a while. {@code PortWait} tries again, and {@code FileTcpSockets}
 * tells a program that listens from an outgoing connection.
 */
package io.gofka.platform.port;
