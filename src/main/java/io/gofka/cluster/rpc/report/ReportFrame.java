package io.gofka.cluster.rpc.report;

import io.gofka.cluster.rpc.Limits;
import io.vertx.core.buffer.Buffer;

/**
 * A report of a node.
 *
 * @param number increases by one with each report of the same stream
 * @param whole whether it has everything; otherwise only what has changed since the report that the
 *     other side knew
 * @param sections a JSON object by section; if not whole, a merge patch (RFC 7396)
 */
public record ReportFrame(long number, boolean whole, Buffer sections) {
  /** More than this in {@code sections} would break the connection. */
  public static final int MAX_BYTES = Limits.MAX_MESSAGE_BYTES - 1024;
}
