package io.gofka.broker.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.platform.security.PrincipalText;
import io.vertx.core.buffer.Buffer;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/**
 * A Kafka request that a dashboard sends in the name of its user, or a mirror in its own. As bytes,
 * principal, host and listener come first, each after its length as an int32; the rest is the
 * frame.
 *
 * @param host of the user's browser
 * @param listener whose addresses the response names
 * @param frame header and body, without their size
 */
public record RelayedRequest(Principal principal, InetAddress host, String listener, Buffer frame) {
  public Buffer bytes() {
    Buffer bytes = Buffer.buffer();
    for (byte[] field :
        List.of(
            PrincipalText.write(principal).getBytes(UTF_8),
            host.getAddress(),
            listener.getBytes(UTF_8))) {
      bytes.appendInt(field.length).appendBytes(field);
    }
    return bytes.appendBuffer(frame);
  }

  /**
   * @throws ApiException INVALID_REQUEST when the bytes are none
   */
  static RelayedRequest of(Buffer bytes) {
    try {
      Buffer[] fields = new Buffer[3];
      int at = 0;
      for (int i = 0; i < fields.length; i++) {
        int begin = at + Integer.BYTES;
        at = begin + bytes.getInt(at);
        fields[i] = bytes.slice(begin, at);
      }
      return new RelayedRequest(
          PrincipalText.read(fields[0].toString(UTF_8)),
          InetAddress.getByAddress(fields[1].getBytes()),
          fields[2].toString(UTF_8),
          bytes.slice(at, bytes.length()));
    } catch (IndexOutOfBoundsException | IllegalArgumentException | UnknownHostException broken) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, "a relayed request can't be read");
    }
  }
}
