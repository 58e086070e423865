package io.gofka.cluster.rpc.report;

import io.vertx.core.buffer.Buffer;

/**
 * A call of the dashboard that was made on another node.
 *
 * @param request its fields, a JSON object
 */
public record PassedCall(String name, Buffer request) {}
