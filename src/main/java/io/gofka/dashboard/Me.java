package io.gofka.dashboard;

import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Rights;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The call {@code me}: what those who have opened the page may do, so that it can explain what it
 * leaves out.
 *
 * <p>Its answer is {@code {node, commands, chaos, remedy}}: the name of the node that serves the
 * page, whether it shows records and carries out commands, whether it causes faults, and a sentence
 * that says how to allow commands when they aren't.
 */
final class Me {
  private Me() {}

  static Call call(DashboardSettings settings) {
    return new Call(
        "me",
        "GET",
        "/me",
        Access.FIGURES,
        Permission.NONE,
        "What the caller may do at this node.",
        List.of(),
        request -> Future.succeededFuture(answer(settings, request.caller())));
  }

  private static JsonObject answer(DashboardSettings settings, Caller caller) {
    return new JsonObject()
        .put("node", settings.selfNodeId())
        .put("commands", settings.commands())
        .put("chaos", settings.commands() && settings.chaos() && caller.mayCauseFaults())
        .put("remedy", settings.commands() ? "" : Rights.REMEDY);
  }
}
