package io.gofka.mirror.plan;

import java.util.Optional;

/**
 * What a cluster has answered, or why it hasn't. A failure is never taken for an empty answer.
 *
 * @param failure for users; empty if the value is complete. Only groups are listed in part.
 */
public record Listing<T>(Optional<T> value, String failure) {
  public static <T> Listing<T> of(T value) {
    return new Listing<>(Optional.of(value), "");
  }

  public static <T> Listing<T> failed(String cause) {
    return new Listing<>(Optional.empty(), cause);
  }
}
