package io.gofka.dashboard.admission;

import io.gofka.dashboard.call.Refused;
import java.util.Optional;

/**
 * The size of the largest body that a route reads.
 *
 * @param setting that changes the limit
 */
public record BodyLimit(int bytes, Optional<String> setting) {
  void require(long bodyBytes) {
    if (bodyBytes > bytes) {
      throw new Refused(
          Refused.Kind.TOO_LARGE,
          "The body has more than "
              + bytes
              + " bytes, which is the limit."
              + setting.map(name -> " Send several requests, or raise " + name + ".").orElse(""));
    }
  }
}
