package io.gofka.dashboard.admission;

import io.gofka.dashboard.DashboardSettings;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;

/** How large the body of a request may be, and how much memory the request needs. */
public enum RequestKind {
  /** Needs no body. */
  QUESTION(0),
  /** Needs no body, and gathers much for its answer, such as records. */
  LARGE_QUESTION(0),
  /** Is read before its sender is known. */
  LOGIN(4 << 10),
  /** A call of the HTTP API, or a message of the bridge. */
  CALL(DashboardSettings.MAX_MESSAGE_BYTES),
  /**
   * Records for the REST Proxy. Their JSON is not parsed into objects. The route has a {@link
   * BodyLimit} of its own, which may be higher.
   */
  RECORDS(DashboardSettings.MAX_MESSAGE_BYTES),
  /** The largest schema fits in, also when JSON escapes most of it. */
  SCHEMA(4 << 20);

  /** So that the budget also bounds the number of requests. */
  private static final int BYTES_OF_REQUEST = 16 << 10;

  private static final int BYTES_OF_LARGE_QUESTION = 4 << 20;

  /** A body exists as bytes, as text, as fields, and as what is made of the fields. */
  private static final int COPIES_OF_BODY = 8;

  /** A body of records exists as bytes, and a part of it also as records. */
  private static final int COPIES_OF_RECORDS = 2;

  /** An object, a list, or an entry of either, once it is parsed. */
  private static final int BYTES_OF_VALUE = 80;

  private final int maxBodyBytes;

  RequestKind(int maxBodyBytes) {
    this.maxBodyBytes = maxBodyBytes;
  }

  public int maxBodyBytes() {
    return maxBodyBytes;
  }

  /** The least memory for a body of {@link #RECORDS}. */
  public static long bytesOfRecords(long bodyBytes) {
    return COPIES_OF_RECORDS * bodyBytes;
  }

  /**
   * The memory for a request with a body of this size. Even a small heap takes {@link
   * #maxBodyBytes}.
   */
  long bytesFor(long bodyBytes, HttpBudget budget) {
    long withoutBody =
        this == LARGE_QUESTION
            ? Math.min(BYTES_OF_LARGE_QUESTION, budget.maxClaimBytes() / 16)
            : BYTES_OF_REQUEST;
    long bytes = Math.min(withoutBody + COPIES_OF_BODY * bodyBytes, budget.maxBodyClaimBytes());
    return bodyBytes > maxBodyBytes ? Math.max(bytes, bytesOfRecords(bodyBytes)) : bytes;
  }

  /**
   * The memory for a request whose body has arrived. Many small values need more than a long text.
   *
   * @throws Refused when the body has too many values
   */
  long bytesFor(Buffer body, HttpBudget budget) {
    long bytes = bytesFor(body.length(), budget);
    if (this == RECORDS) {
      return bytes;
    }
    JsonSize size = new JsonSize().add(ByteBuffer.wrap(body.getBytes()));
    if (size.values() > maxValues(budget)) {
      throw new Refused(
          Refused.Kind.TOO_LARGE,
          "The body has more than "
              + maxValues(budget)
              + " values, which is the limit for this node's heap. Send smaller requests, or give"
              + " the node more heap.");
    }
    long values = Math.min(size.values() + size.valuesInTexts(), maxValues(budget));
    return Math.max(bytes, BYTES_OF_VALUE * values);
  }

  static long maxValues(HttpBudget budget) {
    return budget.maxClaimBytes() / BYTES_OF_VALUE;
  }
}
