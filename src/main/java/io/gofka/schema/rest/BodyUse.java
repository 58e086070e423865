package io.gofka.schema.rest;

import java.util.Optional;

/**
 * What a request to the REST API wants to do with its body. A server can check the sender's rights
 * by it, before it reads the body.
 *
 * @param subject empty for the whole registry
 */
public record BodyUse(Action action, Optional<String> subject) {
  public enum Action {
    /** Looks a schema up, or tests its compatibility. */
    COMPARE,
    REGISTER,
    SET_CONFIG,
    SET_MODE
  }
}
