package io.gofka.tools.doctor.cluster;

import io.gofka.common.HostPort;
import io.gofka.common.Words;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedPort;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.AclWarnings;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.Finding.Status;
import io.gofka.tools.doctor.PortKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Judges who can get into the nodes. A port counts as reachable from other machines unless it is
 * bound to a loopback address; firewalls are unknown here.
 */
final class AccessChecks {
  /** The nodes of each problem. Nodes with the same settings share one finding. */
  private final Map<Finding, List<String>> problems = new LinkedHashMap<>();

  private boolean isAnyReachable;

  private AccessChecks() {}

  static List<Finding> access(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.ACCESS);
    AccessChecks checks = new AccessChecks();
    List<DescribedNode> described = verdict.use(facts.describedNodes());
    AccessRules rules =
        verdict.use(facts.accessRules()).stream().findFirst().orElse(AccessRules.NONE);
    described.forEach(node -> checks.judge(node, rules));
    ofOptionalTls(described).ifPresent(verdict::add);
    checks.problems.forEach(
        (problem, nodes) ->
            verdict.add(
                problem.withText("On " + Words.named("node", nodes) + ", " + problem.text())));
    ofAcls(rules).ifPresent(verdict::add);
    return verdict.orPassed(
        checks.isAnyReachable
            ? "Every port that other machines can reach has TLS and needs a login."
            : "The nodes listen only at loopback addresses.");
  }

  /** Also at loopback addresses: somebody has begun a change, and not finished it. */
  private static Optional<Finding> ofOptionalTls(List<DescribedNode> nodes) {
    if (withNodePort(nodes, DescribedPort::hasOptionalTls).isEmpty()) {
      return Optional.empty();
    }
    List<String> without = withNodePort(nodes, port -> !port.encrypted() && !port.hasOptionalTls());
    return Optional.of(
        warning(
            Cause.NODE_PORT_TLS_OPTIONAL,
            "TLS between nodes is turned on halfway: server.port still accepts plaintext on %s."
                .formatted(Words.named("node", withNodePort(nodes, port -> !port.encrypted()))),
            without.isEmpty()
                ? "If a node has logged 'Connected in plaintext' since the last node got its certificate, correct the cause first. Then remove server.cluster.tls.required: false, in a rolling restart."
                : "Give %s server.cluster.tls with 'required: false', in a rolling restart. Then remove 'required' from all nodes, in a second rolling restart."
                    .formatted(Words.named("node", without))));
  }

  private static List<String> withNodePort(
      List<DescribedNode> nodes, Predicate<DescribedPort> condition) {
    return nodes.stream()
        .filter(
            node ->
                node.ports().stream()
                    .filter(port -> port.kind() == PortKind.NODES.code())
                    .anyMatch(condition))
        .map(ClusterFacts::nameOf)
        .toList();
  }

  private void judge(DescribedNode node, AccessRules rules) {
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
    found.addAll(LoginChecks.of(node, rules));
    found.addAll(ofSecrets(node));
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
    if (!port.encrypted()
        && !port.hasOptionalTls()
        && (kind == PortKind.LISTENER || port.needsLogin())) {
      found.add(withoutTls(kind, port.name()));
    }
    if (port.admitsAnyCertificate()) {
      found.add(
          warning(
              Cause.NODE_PORT_ANY_CERTIFICATE,
              "server.port accepts the owner of any server certificate of the trusted CAs as a node.",
              "Require server.cluster.secret on all nodes too, unless these CAs sign only this cluster's nodes."));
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
                  "Set server.cluster.secret or server.cluster.tls on all nodes, and require it.")
              .withStatus(Status.FAILURE);
      case DISCOVERY ->
          warning(
              Cause.DISCOVERY_PORT_OPEN,
              "every machine that reaches "
                  + name
                  + " sees the nodes' addresses, can disturb discovery, and can fill the node's heap.",
              "Close that port to other machines than the nodes, by a firewall. Or use server.cluster.peers in place of discovery.");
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

  private static Optional<Finding> ofAcls(AccessRules rules) {
    List<Acl> mistaken =
        rules.acls().stream()
            .filter(acl -> !AclWarnings.of(List.of(acl)).isEmpty())
            .sorted(Comparator.comparing(Acl::allows))
            .toList();
    return AclWarnings.of(mistaken).stream()
        .findFirst()
        .map(
            reason ->
                warning(
                    Cause.ACL_CANNOT_MATCH,
                    "These ACLs can't match: %s. For example, %s."
                        .formatted(Words.list(mistaken.stream().map(Acl::text).toList()), reason),
                    "'gofka acls' gives each reason. Add the corrected ACLs, then remove the wrong ACLs."));
  }

  private static List<Finding> ofSecrets(DescribedNode node) {
    List<Finding> found = new ArrayList<>();
    if (node.hasDefaultPassword()) {
      found.add(
          warning(
              Cause.DEFAULT_PASSWORD,
              "a user has the default password of Bitnami's image, which everybody knows. The node's log names the user.",
              "Set another password in the node's variables, such as KAFKA_CLIENT_PASSWORDS. For SCRAM, also run 'gofka users set' or 'gofka users remove'."));
    }
    if (node.mirrorsSendSecretsAnywhere()) {
      found.add(
          warning(
              Cause.ANY_MIRROR_HOST,
              "a user with Alter on the cluster can create a mirror that logs in at any server with the node's allowed variables and files.",
              "Set gofka.mirror.allowed.hosts to the hosts of your mirrors' sources, or to an empty list."));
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
