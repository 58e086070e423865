package io.gofka.dashboard;

import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Rights;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The call {@code me}: what those who have opened the page may do, so that it can explain what it
 * leaves out.
 *
 * <p>Its answer is {@code {node, records, commands, chaos, remedy}}: the name of the node that
 * serves the page, whether it shows records, whether it carries out commands, whether it causes
 * faults, and a sentence that says how to allow commands when they aren't.
 */
public final class Me {
  private Me() {}

  static Call call(DashboardSettings settings) {
    return call(settings.selfNodeId(), new Rights(settings.commands()), settings.chaos());
  }

  /**
   * @param chaos whether this node causes faults on purpose
   */
  public static Call call(String node, Rights rights, boolean chaos) {
    return new Call(
        "me",
        "GET",
        "/me",
        Access.FIGURES,
        Permission.NONE,
        "What the caller may do at this node.",
        List.of(),
        request ->
            Future.succeededFuture(
                answer(node, rights, chaos && request.caller().mayCauseFaults())));
  }

  private static JsonObject answer(String node, Rights rights, boolean chaos) {
    return new JsonObject()
        .put("node", node)
        .put("records", rights.records())
        .put("commands", rights.commands())
        .put("chaos", rights.commands() && chaos)
        .put("remedy", rights.commands() ? "" : rights.remedy());
  }
}
