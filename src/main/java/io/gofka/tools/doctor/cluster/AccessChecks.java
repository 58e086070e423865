package io.gofka.tools.doctor.cluster;

import io.gofka.common.HostPort;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedPort;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.Finding.Status;
import io.gofka.tools.doctor.PortKind;
import io.gofka.tools.doctor.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Judges who can get into the nodes. A port counts as reachable from other machines unless it is
 * bound to a loopback address; firewalls are unknown here.
 */
final class AccessChecks {
  /** The standard claims of OpenID Connect that a user's own profile page may change. */
  private static final Set<String> EDITABLE_CLAIMS =
      Set.of(
          "email",
          "preferred_username",
          "name",
          "given_name",
          "family_name",
          "nickname",
          "phone_number");

  /** The nodes of each problem. Nodes with the same settings share one finding. */
  private final Map<Finding, List<String>> problems = new LinkedHashMap<>();

  private boolean isAnyReachable;

  private AccessChecks() {}

  static List<Finding> access(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.ACCESS);
    AccessChecks checks = new AccessChecks();
    verdict.use(facts.describedNodes()).forEach(checks::judge);
    checks.problems.forEach(
        (problem, nodes) ->
            verdict.add(
                problem.withText("On " + Words.named("node", nodes) + ", " + problem.text())));
    return verdict.orPassed(
        checks.isAnyReachable
            ? "Every port that other machines can reach has TLS and needs a login."
            : "The nodes listen only at loopback addresses.");
  }

  private void judge(DescribedNode node) {
    List<Finding> found = new ArrayList<>();
    List<DescribedPort> reachable =
        node.ports().stream()
            .filter(it -> !new HostPort(it.host(), it.port()).isLoopback())
            .toList();
    isAnyReachable |= !reachable.isEmpty();
    for (DescribedPort port : reachable) {
      PortKind.of(port.kind()).ifPresent(kind -> found.addAll(ofPort(kind, port, node)));
    }
    if (reachable.stream().anyMatch(port -> port.kind() == PortKind.LISTENER.code())) {
      ofAuthorizer(node).ifPresent(found::add);
    }
    found.addAll(ofTokens(node));
    if (node.allowsChaos()) {
      found.add(
          warning(
              Cause.CHAOS_ENABLED,
              "the dashboard can cause faults on purpose.",
              "Remove chaos.enabled from a cluster that holds data that you need."));
    }
    for (Finding problem : found) {
      problems.computeIfAbsent(problem, any -> new ArrayList<>()).add(ClusterFacts.nameOf(node));
    }
  }

  private static List<Finding> ofPort(PortKind kind, DescribedPort port, DescribedNode node) {
    List<Finding> found = new ArrayList<>();
    if (!port.needsLogin()) {
      found.add(withoutLogin(kind, port.name(), node));
    }
    // Without a login, an HTTP server gets no password that TLS could protect.
    if (!port.encrypted() && (kind == PortKind.LISTENER || port.needsLogin())) {
      found.add(withoutTls(kind, port.name()));
    }
    return found;
  }

  private static Finding withoutLogin(PortKind kind, String name, DescribedNode node) {
    return switch (kind) {
      case LISTENER -> {
        boolean isRestricted =
            node.hasAuthorizer() && !node.allowsWithoutAcl() && !node.anonymousIsSuperUser();
        yield warning(
                Cause.LISTENER_WITHOUT_LOGIN,
                "the listener %s admits other machines without a login%s."
                    .formatted(
                        name, isRestricted ? ", as User:ANONYMOUS" : ", to read, write and delete"),
                "Require SASL or client certificates there, or bind the listener to 127.0.0.1.")
            .withStatus(isRestricted ? Status.WARNING : Status.FAILURE);
      }
      case NODES ->
          warning(
                  Cause.NODE_PORT_WITHOUT_SECRET,
                  "every machine that reaches server.port is accepted as a node, and can read all records.",
                  "Set server.cluster.secret or server.cluster.tls on all nodes.")
              .withStatus(Status.FAILURE);
      case DISCOVERY ->
          warning(
              Cause.DISCOVERY_PORT_OPEN,
              "every machine that reaches "
                  + name
                  + " sees the nodes' addresses, and can disturb discovery.",
              "Close that port to other machines than the nodes, by a firewall.");
      case HTTP ->
          warning(
                  Cause.HTTP_WITHOUT_LOGIN,
                  "the HTTP server at %s %s other machines without a login."
                      .formatted(
                          name,
                          node.allowsCommands()
                              ? "shows records to, and takes commands from,"
                              : "shows figures, names and schemas to"),
                  "Set http.login, or bind http.address to 127.0.0.1.")
              .withStatus(node.allowsCommands() ? Status.FAILURE : Status.WARNING);
    };
  }

  private static Finding withoutTls(PortKind kind, String name) {
    return switch (kind) {
      case LISTENER ->
          warning(
              Cause.LISTENER_WITHOUT_TLS,
              "the listener " + name + " exchanges records with other machines in plaintext.",
              "Give the listener the security protocol SSL or SASL_SSL.");
      case NODES, DISCOVERY ->
          warning(
              Cause.NODE_PORT_WITHOUT_TLS,
              name + " exchanges data with other nodes in plaintext.",
              "Set server.cluster.tls on all nodes, unless the network between them is private.");
      case HTTP ->
          warning(
              Cause.HTTP_WITHOUT_TLS,
              "the HTTP server at "
                  + name
                  + " has no TLS, so it refuses logins from other machines.",
              "Set http.tls, or http.behind_proxy if a proxy does TLS.");
    };
  }

  private static List<Finding> ofTokens(DescribedNode node) {
    List<Finding> found = new ArrayList<>();
    for (String claim : node.userClaims()) {
      if (EDITABLE_CLAIMS.contains(claim)) {
        found.add(
            warning(
                Cause.EDITABLE_USER_CLAIM,
                "a token's claim %s names the user. Many providers let people change that claim, and so take another user's rights."
                    .formatted(claim),
                "Set login.oauth.claim to a claim that only the provider sets, such as sub, and name users by it in ACLs and super.users."));
      }
    }
    if (node.acceptsAnyIssuer()) {
      found.add(
          warning(
              Cause.ANY_ISSUER,
              "the issuer of tokens isn't checked, so other tenants of the provider may get in.",
              "Set login.oauth.issuer."));
    }
    if (node.tokensEscapeDenials()) {
      found.add(
          warning(
              Cause.GROUPS_CLAIM_OPTIONAL,
              "a token without the claim for groups escapes the ACLs that deny a user group.",
              "Let the provider send the claim to every user, and set login.oauth.groups_required."));
    }
    return found;
  }

  private static Optional<Finding> ofAuthorizer(DescribedNode node) {
    if (!node.hasAuthorizer()) {
      return Optional.of(
          warning(
              Cause.NO_AUTHORIZER,
              "there is no authorizer, so every client that gets in may do everything.",
              "Set authorizer.class.name and super.users, and add ACLs with 'gofka acls allow'."));
    }
    return node.allowsWithoutAcl()
        ? Optional.of(
            warning(
                Cause.ALLOWED_WITHOUT_ACL,
                "every client may use the topics and groups that have no ACL.",
                "Add ACLs for all clients, and remove allow.everyone.if.no.acl.found."))
        : Optional.empty();
  }

  private static Finding warning(Cause cause, String text, String remedy) {
    return Finding.warning(Check.ACCESS, cause, text, remedy);
  }
}
