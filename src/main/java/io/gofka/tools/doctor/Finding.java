package io.gofka.tools.doctor;

import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Optional;

/**
 * A result of a check.
 *
 * @param cause present for a warning and for a failure, like the remedy
 * @param text what was found, or why the check wasn't made
 */
public record Finding(
    Check check, Status status, Optional<Cause> cause, String text, Optional<String> remedy) {
  /** From the best to the worst. */
  public enum Status {
    OK,
    NOT_CHECKED,
    WARNING,
    FAILURE
  }

  public static Finding ok(Check check, String text) {
    return new Finding(check, Status.OK, Optional.empty(), text, Optional.empty());
  }

  public static Finding notChecked(Check check, String why) {
    return new Finding(check, Status.NOT_CHECKED, Optional.empty(), why, Optional.empty());
  }

  /** A check that wasn't made, because the connection has failed before it. */
  public static Finding skipped(Check check) {
    return notChecked(check, "An earlier step has failed.");
  }

  public static Finding warning(Check check, Cause cause, String text, String remedy) {
    return new Finding(check, Status.WARNING, Optional.of(cause), text, Optional.of(remedy));
  }

  public static Finding failure(Check check, Cause cause, String text, String remedy) {
    return new Finding(check, Status.FAILURE, Optional.of(cause), text, Optional.of(remedy));
  }

  public boolean isFailure() {
    return status == Status.FAILURE;
  }

  public Finding withStatus(Status other) {
    return new Finding(check, other, cause, text, remedy);
  }

  public Finding withText(String other) {
    return new Finding(check, status, cause, other, remedy);
  }

  public JsonObject json() {
    JsonObject json =
        new JsonObject()
            .put("check", check.name().toLowerCase(Locale.ROOT))
            .put("title", check.title())
            .put("status", status.name().toLowerCase(Locale.ROOT))
            .put("text", text);
    cause.ifPresent(known -> json.put("cause", known.name()));
    remedy.ifPresent(known -> json.put("remedy", known));
    return json;
  }
}
