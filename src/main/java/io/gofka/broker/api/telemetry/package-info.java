/** The handlers with which clients ask which metrics are wanted, and push them (KIP-714). */
package io.gofka.broker.api.telemetry;
