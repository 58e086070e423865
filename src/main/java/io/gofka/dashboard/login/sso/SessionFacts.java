package io.gofka.dashboard.login.sso;

import io.gofka.common.Principal;
import io.gofka.platform.security.PrincipalText;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** What the owner of a session tells other nodes. Tokens stay with the owner. */
record SessionFacts(Principal principal, String csrfToken, PageAddress page) {
  /** No bytes stand for a session that has ended. */
  static Buffer write(Optional<SessionFacts> facts) {
    return facts.map(SessionFacts::json).map(JsonObject::toBuffer).orElseGet(Buffer::buffer);
  }

  private JsonObject json() {
    return JsonObject.of(
        "principal", PrincipalText.write(principal), "csrf", csrfToken, "page", page.toString());
  }

  static Optional<SessionFacts> read(Buffer bytes) {
    if (bytes.length() == 0) {
      return Optional.empty();
    }
    JsonObject json = new JsonObject(bytes);
    return Optional.of(
        new SessionFacts(
            PrincipalText.read(json.getString("principal")),
            json.getString("csrf"),
            PageAddress.parse(json.getString("page")).orElseThrow()));
  }
}
