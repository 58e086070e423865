/**
 * The handlers of Gofka's requests about mirrors, and the addresses at which they reach the running
 * mirrors. Every broker loads this package, so it must not use the client.
 */
package io.gofka.mirror.api;
