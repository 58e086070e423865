package io.gofka.dashboard.call;

import io.gofka.common.Principal;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.PrincipalText;
import io.gofka.platform.security.ResourceType;
import io.gofka.platform.security.audit.AuditEntry;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * Who sends a call or opens a view.
 *
 * @param host of the browser or the script, for ACLs that name hosts
 */
public record Caller(Principal principal, InetAddress host, Permissions permissions) {
  /** Everybody who can open a page that needs no login. */
  public static final Caller ANYBODY =
      new Caller(Principal.ANONYMOUS, InetAddress.getLoopbackAddress(), Permissions.ALL);

  /** Has the {@link #id} in a call for another node. */
  public static final String FIELD = "gofka-caller";

  /** Puts this caller into a call for another node. */
  public JsonObject passOn(JsonObject request) {
    return isLoggedIn() ? request.put(FIELD, id()) : request;
  }

  public boolean isLoggedIn() {
    return !equals(ANYBODY);
  }

  public boolean may(Operation operation, ResourceType type, String name) {
    return permissions.may(this, operation, type, name);
  }

  public boolean mayOnCluster(Operation operation) {
    return may(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
  }

  /** Whether it is allowed on all resources of the type, also on those that don't exist yet. */
  public boolean mayOnEvery(Operation operation, ResourceType type) {
    return permissions.mayOnEvery(this, operation, type);
  }

  /** Whether it is allowed on at least one possible resource of the type. */
  public boolean maySomewhere(Operation operation, ResourceType type) {
    return permissions.maySomewhere(this, operation, type);
  }

  public boolean seesTopic(String topic) {
    return may(Operation.DESCRIBE, ResourceType.TOPIC, topic);
  }

  public boolean seesGroup(String group) {
    return may(Operation.DESCRIBE, ResourceType.GROUP, group);
  }

  /** Whether the views of the whole cluster are allowed, in which any name can appear. */
  public boolean seesEverything() {
    return mayOnCluster(Operation.DESCRIBE)
        && mayOnEvery(Operation.DESCRIBE, ResourceType.TOPIC)
        && mayOnEvery(Operation.DESCRIBE, ResourceType.GROUP)
        && mayOnEvery(Operation.DESCRIBE, ResourceType.TRANSACTIONAL_ID);
  }

  public boolean mayCauseFaults() {
    return permissions.mayCauseFaults(this);
  }

  public AuditEntry auditEntry(String action, String target, String result) {
    return new AuditEntry(principal.toString(), host, "Dashboard " + action, target, result);
  }

  /** Host, user and groups in one line, for {@link Permissions#caller}; empty without a login. */
  public String id() {
    return isLoggedIn()
        ? host.getHostAddress()
            + ' '
            + URLEncoder.encode(PrincipalText.write(principal), StandardCharsets.UTF_8)
        : "";
  }

  @Override
  public String toString() {
    return principal + " from " + host.getHostAddress();
  }
}
